import type MarkdownIt from 'markdown-it';

export type Tokens = ReturnType<InstanceType<typeof MarkdownIt>['parse']>;

/** Gives each heading the anchor that GitHub gives it, as `data-anchor`, and returns the anchors. */
export function nameHeadings(tokens: Tokens): string[] {
  const anchors: string[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token.type !== 'heading_open') continue;
    const title = (tokens[at + 1]?.children ?? []).map(({ content }) => content).join('');
    const slug = title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    let anchor = slug;
    for (let repeat = 1; anchors.includes(anchor); repeat++) anchor = `${slug}-${repeat}`;
    token.attrSet('data-anchor', anchor);
    anchors.push(anchor);
  }
  return anchors;
}
