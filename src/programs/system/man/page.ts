import { entryOf } from '../../../kernel/records';
import { wrap } from '../../kit/wrap';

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

const TITLES: Readonly<Record<string, string>> = {
  '1': 'User Commands',
  '5': 'File Formats',
  '7': 'Miscellanea',
  '8': 'System Administration',
};

const COROSYNC_MANUAL = "Corosync Cluster Engine Programmer's Manual";

const INDENT = 7;

/** Formats a page for the given terminal width. */
export function showPage(page: Page, columns: number): string {
  const width = Math.max(20, columns);
  const label = `${page.name.toUpperCase()}(${page.section})`;
  const manual = /^(votequorum|corosync\.conf)$/.test(page.name)
    ? COROSYNC_MANUAL
    : (entryOf(TITLES, page.section) ?? '');
  const title = manual.slice(0, Math.max(0, width - 2 * label.length - 2));
  const gap = Math.max(1, Math.floor((width - title.length) / 2) - label.length);
  const head = `${label}${' '.repeat(gap)}${title}`;
  const out = [`${head}${' '.repeat(Math.max(1, width - head.length - label.length))}${label}`, ''];
  const add = (heading: string, lines: readonly string[]) => {
    if (lines.length > 0) out.push(heading, ...lines.map((line) => (line === '' ? '' : ' '.repeat(INDENT) + line)), '');
  };
  const text = (line: string, indent = 0) =>
    wrap(line, width - INDENT - indent).map((part) => ' '.repeat(indent) + part);
  add('NAME', text(`${page.name} - ${page.purpose}`));
  add('SYNOPSIS', page.synopsis);
  add(
    'DESCRIPTION',
    page.paragraphs.flatMap((paragraph, i) => (i > 0 ? ['', ...text(paragraph)] : text(paragraph))),
  );
  for (const { heading, entries } of page.lists)
    add(
      heading,
      entries.flatMap(([option, meaning], i) => [
        ...(i > 0 ? [''] : []),
        ...(option.includes('\n') ? option.split('\n') : text(option)),
        ...meaning.split('\n').flatMap((line) => text(line, INDENT)),
      ]),
    );
  add('EXAMPLES', page.examples);
  add('SEE ALSO', page.also === '' ? [] : text(page.also));
  return `${out.join('\n').trimEnd()}\n`;
}
