import type { Process } from '../../../shell/process';
import { type Page, readPages } from './page';

const files = import.meta.glob<string>('../../../../content/man/*.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

let pages: readonly Page[] | null = null;

/** Every manual page, sorted by name. */
export function allPages(): readonly Page[] {
  pages ??= Object.values(files)
    .flatMap(readPages)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  return pages;
}

const summary = ({ name, section, purpose }: Page) => `${`${name} (${section})`.padEnd(20)} - ${purpose}\n`;

/** Prints a summary line for each page that matches a word. Returns 16 if some word matches no page. */
export async function printMatches(
  process: Process,
  words: readonly string[],
  matches: (page: Page, word: string) => boolean,
): Promise<number> {
  let status = 0;
  for (const word of words) {
    const found = allPages().filter((page) => matches(page, word));
    for (const page of found) await process.stdout.write(summary(page));
    if (found.length > 0) continue;
    await process.stderr.write(`${word}: nothing appropriate.\n`);
    status = 16;
  }
  return status;
}
