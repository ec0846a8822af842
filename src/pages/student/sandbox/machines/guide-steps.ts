import { type Block, parseSections } from '../../../shared/markdown/blocks';

interface GuideStep {
  readonly title?: string;
  readonly blocks: readonly Block[];
}

/** A guide's steps are its sections. Text that was copied without headings is cut where prose follows commands. */
export function guideSteps(markdown: string): { overview: readonly Block[]; steps: readonly GuideStep[] } {
  const sections = parseSections(markdown);
  const titled = sections.filter(({ title }) => title !== undefined);
  if (titled.length > 1)
    return {
      overview: sections.flatMap(({ title, blocks }) => (title === undefined ? blocks : [])),
      steps: titled.map(({ title, blocks }) => ({ title, blocks: blocks.slice(1) })),
    };

  const steps: { blocks: Block[] }[] = [{ blocks: [] }];
  for (const block of sections.flatMap(({ blocks }) => blocks).flatMap(withOutputApart)) {
    const isProse = block.kind === 'html' && !OUTPUT.test(block.html);
    if (isProse && steps.at(-1)?.blocks.some(({ kind }) => kind === 'command')) steps.push({ blocks: [] });
    steps.at(-1)?.blocks.push(block);
  }
  return { overview: [], steps };
}

const OUTPUT = /^(<pre>.*?<\/pre>\s*)/s;

/** A command's output stays with it. */
function withOutputApart(block: Block): Block[] {
  if (block.kind !== 'html') return [block];
  return block.html.split(OUTPUT).flatMap((html) => (html ? { kind: 'html', html } : []));
}
