import type { Process, Program, ProgramTable } from '../../../shell/process';
import { TextInput } from '../../kit/lines';
import { optionList } from '../../kit/options';
import { readCall } from '../../kit/program';
import { clusterPages } from './cluster-pages';
import { databasePages } from './database-pages';
import { diskPages } from './disk-pages';
import { filePages } from './file-pages';
import { hypervisorPages } from './hypervisor-pages';
import { iscsiPages } from './iscsi-pages';
import { lvmPages } from './lvm-pages';
import { nfsPages } from './nfs-pages';
import { type Page, readPages, showPage } from './page';
import { sitePages } from './site-pages';
import { systemPages } from './system-pages';
import { webPages } from './web-pages';

let pages: readonly Page[] | null = null;

function allPages(): readonly Page[] {
  pages ??= [
    clusterPages,
    databasePages,
    diskPages,
    filePages,
    hypervisorPages,
    iscsiPages,
    lvmPages,
    nfsPages,
    sitePages,
    webPages,
    systemPages,
  ]
    .flatMap(readPages)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  return pages;
}

const summary = ({ name, section, purpose }: Page) => `${`${name} (${section})`.padEnd(20)} - ${purpose}\n`;

/** Pages whose names are given, or whose names or purposes hold the words. */
async function look(process: Process, words: readonly string[], exactly: boolean): Promise<number> {
  if (words.length === 0) {
    await process.stderr.write(`${exactly ? 'whatis' : 'apropos'} what?\n`);
    return 1;
  }
  let status = 0;
  for (const word of words) {
    const wanted = word.toLowerCase();
    const found = allPages().filter(({ name, purpose }) =>
      exactly ? name === word : name.includes(wanted) || purpose.toLowerCase().includes(wanted),
    );
    for (const page of found) await process.stdout.write(summary(page));
    if (found.length > 0) continue;
    await process.stderr.write(`${word}: nothing appropriate.\n`);
    status = 16;
  }
  return status;
}

const manOptions = optionList(
  'search: -k, --apropos',
  'what: -f, --whatis',
  '-a, --all',
  'where: -w, --where, --path',
  'sections: -s, -S, --sections=LIST',
  'pager: -P, --pager=PAGER',
);

const man: Program = async (process) => {
  const given = await readCall(process, {
    options: manOptions,
    usage: "Try 'man --help' or 'man --usage' for more information.\n",
  });
  if (typeof given === 'number') return given;
  const words = [...given.operands];
  if (given.has('search') || given.has('what')) return look(process, words, given.has('what'));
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
  let status = 0;
  for (const word of words) {
    const [, name = word, own] = /^(.+)\((\w+)\)$/.exec(word) ?? [];
    const wanted = own ?? section;
    const found = allPages().filter((page) => page.name === name && (wanted === null || page.section === wanted));
    const [page] = found;
    if (!page) {
      await process.stderr.write(`No manual entry for ${name}${wanted === null ? '' : ` in section ${wanted}`}\n`);
      status = 16;
      continue;
    }
    if (given.has('where')) {
      await process.stdout.write(`/usr/share/man/man${page.section}/${page.name}.${page.section}.gz\n`);
      continue;
    }
    const columns = Number(process.env.MANWIDTH) || Math.min(process.tty?.columns ?? 80, 120);
    const text = showPage(page, columns);
    if (process.stdout.isTerminal) await process.run(['less'], { stdin: new TextInput(text) });
    else await process.stdout.write(text);
  }
  return status;
};

export const programs: ProgramTable = {
  man,
  apropos: (process) => look(process, process.argv.slice(1), false),
  whatis: (process) => look(process, process.argv.slice(1), true),
};
