import { entryOf } from '../../../kernel/records';
import type { Page } from '../../kit/manual-page';
import { wrap } from '../../kit/wrap';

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
