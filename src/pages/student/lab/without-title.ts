import type { Section } from '../../shared/markdown/blocks';

const HEADING = /^<h1>(.*)<\/h1>\n/;
const MARKUP = /<[^>]*>|&\w+;|[^\p{L}\p{N}]/gu;

const lettersOf = (text: string) => text.replace(MARKUP, '');

/** The text without its opening heading if that repeats `title`, or in any case if none is given. */
export function withoutTitle(sections: readonly Section[], title?: string): readonly Section[] {
  const [first, ...others] = sections;
  const [block, ...blocks] = first?.blocks ?? [];
  if (!first || first.title !== undefined || block?.kind !== 'html') return sections;

  const heading = HEADING.exec(block.html)?.[1];
  if (heading === undefined || (title !== undefined && lettersOf(heading) !== lettersOf(title))) return sections;
  const html = block.html.replace(HEADING, '');
  return [{ ...first, blocks: html === '' ? blocks : [{ ...block, html }, ...blocks] }, ...others];
}
