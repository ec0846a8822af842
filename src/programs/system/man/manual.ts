import type { Process } from '../../../shell/process';
import { loadProfile } from '../../cluster/pcs/profile/profile';
import { screens as course } from '../../cluster/pcs/usage/screens';
import type { UsageScreens } from '../../cluster/pcs/usage/types';
import { type OptionList, type Page, readPages } from '../../kit/manual-page';
import { agentPages } from './agent-pages';

const files = import.meta.glob<string>('../../../../content/man/**/*.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

let written: readonly Page[] | null = null;

/** pcs's page goes on with the usage of all its commands, and with what its release has changed. */
function withCommands(page: Page, screens: UsageScreens, changes?: OptionList): Page {
  const lists = Object.entries(screens).map(([name, { entries }]) => ({
    heading: `PCS ${name.toUpperCase()}`,
    entries: entries.map(([synopsis, meaning]) => [`${name} ${synopsis.join('\n')}`, meaning] as const),
  }));
  return { ...page, lists: [...page.lists, ...lists, ...(changes ? [changes] : [])] };
}

/** The pages of content/man. */
export function writtenPages(screens = course, changes?: OptionList): readonly Page[] {
  written ??= Object.values(files).flatMap(readPages);
  return written.map((page) => (page.name === 'pcs' ? withCommands(page, screens, changes) : page));
}

/** Every page on a machine, sorted by name. An agent that has a written page too gets one page of both. */
export async function pagesOn({ machine, world }: Process): Promise<Page[]> {
  const { help } = await loadProfile(world.tools);
  const pages = new Map(
    writtenPages(await help.screens(), await help.changes?.()).map((page) => [`${page.name}(${page.section})`, page]),
  );
  for (const page of await agentPages(world, machine)) {
    const title = `${page.name}(${page.section})`;
    const own = pages.get(title);
    pages.set(title, own ? { ...own, lists: [...own.lists, ...page.lists] } : page);
  }
  return [...pages.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

const summary = ({ name, section, purpose }: Page) => `${`${name} (${section})`.padEnd(20)} - ${purpose}\n`;

/** Prints a summary line for each page that matches a word. Returns 16 if some word matches no page. */
export async function printMatches(
  process: Process,
  words: readonly string[],
  matches: (page: Page, word: string) => boolean,
): Promise<number> {
  const pages = await pagesOn(process);
  let status = 0;
  for (const word of words) {
    const found = pages.filter((page) => matches(page, word));
    for (const page of found) await process.stdout.write(summary(page));
    if (found.length > 0) continue;
    await process.stderr.write(`${word}: nothing appropriate.\n`);
    status = 16;
  }
  return status;
}
