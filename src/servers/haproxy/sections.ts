/** haproxy.cfg as sections of lines. */

export interface Line {
  readonly number: number;
  readonly keyword: string;
  readonly words: readonly string[];
}

export interface Section extends Line {
  readonly body: Line[];
}

export const PROXY = /^(frontend|backend|listen)$/;
const OTHER_SECTION = /^(global|defaults|peers|resolvers|userlist|mailers|cache|program|ring|http-errors)$/;

export const kindOf = (keyword: string): string => (keyword === 'listen' ? 'proxy' : keyword);

export function sectionsOf(lines: readonly string[]): Section[] {
  const sections: Section[] = [];
  for (const [at, text] of lines.entries()) {
    const [keyword = '', ...words] = text.replace(/#.*/, '').trim().split(/\s+/);
    const line = { number: at + 1, keyword, words };
    if (PROXY.test(keyword) || OTHER_SECTION.test(keyword)) sections.push({ ...line, body: [] });
    else sections.at(-1)?.body.push(line);
  }
  return sections;
}
