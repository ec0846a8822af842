import type { Process } from '../../../shell/process';
import { TextInput } from '../../kit/lines';
import type { Page } from '../../kit/manual-page';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { searchPages } from './apropos';
import { pagesOn } from './manual';
import { showPage } from './page';
import { describePages } from './whatis';

const manOptions = optionList(
  'search: -k, --apropos',
  'fullText: -K, --global-apropos',
  'what: -f, --whatis',
  harmless('-a, --all'),
  'where: -w, --where, --path',
  'sections: -s, -S, --sections=LIST',
  unsimulated('-P, --pager=PAGER'),
);

const WIDE = 1000;

async function show(process: Process, pages: readonly Page[], onlyPaths: boolean): Promise<void> {
  const columns = Number(process.env.MANWIDTH) || Math.min(process.tty?.columns ?? 80, 120);
  const pathOf = ({ name, section }: Page) => `/usr/share/man/man${section}/${name}.${section}.gz\n`;
  const text = pages.map((page) => (onlyPaths ? pathOf(page) : showPage(page, columns))).join('');
  if (process.stdout.isTerminal && !onlyPaths) await process.run(['less'], { stdin: new TextInput(text) });
  else await process.stdout.write(text);
}

export const man = program(
  {
    options: manOptions,
    usage: "Try 'man --help' or 'man --usage' for more information.\n",
  },
  async (process, given) => {
    const words = [...given.operands];
    if (given.has('what')) return describePages(process, words);
    if (given.has('search')) return searchPages(process, words);
    let section = given.value('sections') ?? null;
    if (section === null && words.length > 1 && /^\d/.test(words[0] ?? '')) section = words.shift() ?? null;
    if (words.length === 0) {
      await process.stderr.write(
        section === null
          ? "What manual page do you want?\nFor example, try 'man man'.\n"
          : `No manual entry for ${section}\n`,
      );
      return 1;
    }
    // `man git log` asks for git-log, `man pcs` for pcs.
    const pages = await pagesOn(process);
    let status = 0;
    for (const word of words) {
      const [, name = word, own] = /^(.+)\((\w+)\)$/.exec(word) ?? [];
      const wanted = own ?? section;
      const inSection = pages.filter((page) => wanted === null || page.section === wanted);
      const found = given.has('fullText')
        ? inSection.filter((page) => showPage(page, WIDE).toLowerCase().includes(word.toLowerCase()))
        : inSection.filter((page) => page.name === name).slice(0, 1);
      if (found.length > 0) await show(process, found, given.has('where'));
      else {
        await process.stderr.write(`No manual entry for ${name}${wanted === null ? '' : ` in section ${wanted}`}\n`);
        status = 16;
      }
    }
    return status;
  },
);
