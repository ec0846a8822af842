/** Options, settings or commands, under one heading. */
export interface OptionList {
  readonly heading: string;
  readonly entries: readonly (readonly [option: string, meaning: string])[];
}

/** A page of the manual. */
export interface Page {
  readonly name: string;
  readonly section: string;
  readonly purpose: string;
  readonly synopsis: readonly string[];
  readonly paragraphs: readonly string[];
  readonly lists: readonly OptionList[];
  readonly examples: readonly string[];
  readonly also: string;
}

function listsIn(lines: readonly string[]): OptionList[] {
  const lists = [{ heading: 'OPTIONS', entries: [] as [string, string][] }];
  for (const line of lines) {
    if (line.startsWith('# ')) lists.push({ heading: line.slice('# '.length), entries: [] });
    else if (line.includes('\t')) lists.at(-1)?.entries.push(line.split('\t') as [string, string]);
  }
  return lists;
}

/** Parses a file of content/man. The README there describes the format. */
export function readPages(text: string): Page[] {
  return text
    .trim()
    .split(/\n{2,}/)
    .map((entry) => {
      const [title = '', ...lines] = entry.split('\n');
      const [, name = '', section = '1', purpose = ''] = /^(\S+) (\w+) (.*)$/.exec(title) ?? [];
      const marked = (mark: string) =>
        lines.filter((line) => line.startsWith(mark)).map((line) => line.slice(mark.length));
      return {
        name,
        section,
        purpose,
        synopsis: marked('$ '),
        lists: listsIn(lines),
        examples: marked('% '),
        also: marked('> ').join(', '),
        paragraphs: lines.filter((line) => !/^[$%>#] |\t/.test(line)),
      };
    });
}
