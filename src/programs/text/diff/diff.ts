import manualPage from '../../../../content/man/commands/diff.txt?raw';
import { FileError, lookup } from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import { posixRegex } from '../../../shell/posix-regex';
import type { Process } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import { helpFrom } from '../../kit/help';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { absolute, complain, linesOf, openOperand, unixNow } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';
import { type Change, changesBetween } from './changes';
import { contextual, edScript, type Look, normal, rcsScript, type Side, unified } from './output';
import { sideBySide } from './side-by-side';

const options = optionList(
  '--normal',
  '-q, --brief',
  'same: -s, --report-identical-files',
  'copied: -c',
  'context: -C, --context[=NUM]',
  'unified: -u',
  'lines: -U, --unified[=NUM]',
  '-e, --ed',
  '-n, --rcs',
  'columns: -y, --side-by-side',
  '-W, --width=NUM',
  'left: --left-column',
  'hidesCommon: --suppress-common-lines',
  'function: -p, --show-c-function',
  '-L, --label=LABEL',
  'expand: -t, --expand-tabs',
  '-r, --recursive',
  'newFile: -N, --new-file',
  'exclude: -x, --exclude=PAT',
  'ignoreCase: -i, --ignore-case',
  'tabs: -E, --ignore-tab-expansion',
  'trailing: -Z, --ignore-trailing-space',
  'spaces: -b, --ignore-space-change',
  'allSpaces: -w, --ignore-all-space',
  'blankLines: -B, --ignore-blank-lines',
  'matching: -I, --ignore-matching-lines=RE',
  '-a, --text',
  'returns: --strip-trailing-cr',
  harmless('-d, --minimal'),
  '--color[=WHEN]',
  '-v, --version',
  '--help',
);
type DiffOptions = ParsedArgs<(typeof options)[number]['key']>;

const hint = "diff: Try 'diff --help' for more information.\n";
const help = helpFrom(manualPage, 'Usage: diff [OPTION]... FILES');

/** Status 0: the same, 1: not the same, 2: trouble. */
export const diff = program(
  (process) => {
    const argv = process.argv.map((word, i) =>
      i > 0 && /^-[cu]?\d+$/.test(word) ? `-U${word.replace(/\D/g, '')}` : word,
    );
    return { options, usage: hint, status: 2, answers: { help, version: 'diff (GNU diffutils) 3.7\n' }, argv };
  },
  async (process, given) => {
    const [old, recent, extra] = given.operands;
    if (old === undefined || recent === undefined || extra !== undefined) {
      const message = extra === undefined ? `missing operand after '${old ?? 'diff'}'` : `extra operand '${extra}'`;
      await process.stderr.write(`diff: ${message}\n${hint}`);
      return 2;
    }
    return new Comparison(process, given).paths(old, recent);
  },
);

/** What is there at a path; null: nothing. */
type Found =
  { readonly kind: 'text'; readonly text: string; readonly time: number } | { readonly kind: 'directory' } | null;

class Comparison {
  readonly #key: (line: string) => string;

  constructor(
    readonly process: Process,
    readonly given: DiffOptions,
  ) {
    this.#key = comparedPart(given);
  }

  #inode(path: string): Inode | undefined {
    return lookup(this.process.machine, absolute(this.process, path), { as: this.process.credentials });
  }

  async #find(path: string, mayBeMissing: boolean): Promise<Found | undefined> {
    const inode = path === '-' ? undefined : this.#inode(path);
    if (inode?.kind === 'directory') return { kind: 'directory' };
    try {
      const text = await (await openOperand(this.process, path)).readAll();
      return { kind: 'text', text, time: inode?.mtime ?? unixNow(this.process) };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (mayBeMissing && error.code === 'ENOENT') return null;
      await complain(this.process, `${path}: ${error.text}`);
      return undefined;
    }
  }

  async paths(old: string, recent: string): Promise<number> {
    // A file and a folder: the file of that name in the folder.
    const base = (path: string) => path.slice(path.lastIndexOf('/') + 1);
    const [a, b] = [this.#inode(old)?.kind === 'directory', this.#inode(recent)?.kind === 'directory'];
    if (a && !b && recent !== '-' && this.#inode(recent)) return this.files(`${old}/${base(recent)}`, recent, null);
    if (b && !a && old !== '-' && this.#inode(old)) return this.files(old, `${recent}/${base(old)}`, null);
    if (a && b) return this.directories(old, recent);
    return this.files(old, recent, null);
  }

  async directories(old: string, recent: string): Promise<number> {
    const { process, given } = this;
    const names = (path: string) => {
      const inode = this.#inode(path);
      return inode?.kind === 'directory' ? Object.keys(inode.entries) : [];
    };
    const [ours, theirs] = [new Set(names(old)), new Set(names(recent))];
    const all = [...new Set([...ours, ...theirs])]
      .filter((name) => !given.values('exclude').some((pattern) => fnmatch(pattern, name)))
      .sort();
    let status = 0;
    for (const name of all) {
      const [left, right] = [`${old}/${name}`, `${recent}/${name}`];
      const kinds = [this.#inode(left)?.kind, this.#inode(right)?.kind];
      const missing = !ours.has(name) || !theirs.has(name);
      if (missing && !given.has('newFile')) {
        await process.stdout.write(`Only in ${ours.has(name) ? old : recent}: ${name}\n`);
        status = Math.max(status, 1);
      } else if (kinds.includes('directory') && (missing || kinds[0] === kinds[1])) {
        if (given.has('recursive')) status = Math.max(status, await this.directories(left, right));
        else if (!missing) await process.stdout.write(`Common subdirectories: ${left} and ${right}\n`);
      } else if (kinds.includes('directory')) {
        const kind = (at: 0 | 1) => (kinds[at] === 'directory' ? 'directory' : 'regular file');
        await process.stdout.write(`File ${left} is a ${kind(0)} while file ${right} is a ${kind(1)}\n`);
        status = Math.max(status, 1);
      } else status = Math.max(status, await this.files(left, right, this.#command(left, right)));
    }
    return status;
  }

  /** The line before each comparison within folders: diff as it was called, with these files. */
  #command(left: string, right: string): string {
    const words = this.process.argv
      .slice(1)
      .filter((word) => !this.given.operands.includes(word) || word.startsWith('-'));
    return `${['diff', ...words, left, right].join(' ')}\n`;
  }

  async files(old: string, recent: string, heading: string | null): Promise<number> {
    const { process, given } = this;
    const mayBeMissing = given.has('newFile');
    const a = await this.#find(old, mayBeMissing);
    const b = await this.#find(recent, mayBeMissing);
    if (a === undefined || b === undefined) return 2;
    if (a?.kind === 'directory' || b?.kind === 'directory' || (!a && !b))
      return complain(process, `${old}: ${a || b ? 'Is a directory' : 'No such file or directory'}`, 2);
    const [left, right] = [a?.text ?? '', b?.text ?? ''];
    const isBinary = !given.has('text') && (left.includes('\0') || right.includes('\0'));
    const changes = left === right ? [] : isBinary ? null : this.#changes(left, right);
    if (changes?.length === 0) {
      if (given.has('same')) await process.stdout.write(`Files ${old} and ${recent} are identical\n`);
      if (!given.has('columns')) return 0;
    } else if (given.has('brief') || changes === null) {
      await process.stdout.write(
        `${changes === null && !given.has('brief') ? 'Binary files' : 'Files'} ${old} and ${recent} differ\n`,
      );
      return 1;
    }
    const labels = given.values('label');
    const side = (text: string, name: string, time: number, at: number): Side => ({
      lines: linesOf(text),
      terminated: text === '' || text.endsWith('\n'),
      label: labels[at] ?? `${name}\t${formatDate(process, time, '%Y-%m-%d %H:%M:%S.%N %z')}`,
    });
    const text = this.#show(side(left, old, a?.time ?? 0, 0), side(right, recent, b?.time ?? 0, 1), changes ?? []);
    await process.stdout.write((heading ?? '') + text);
    return changes?.length === 0 ? 0 : 1;
  }

  #changes(old: string, recent: string): Change[] {
    const { given } = this;
    const keys = (text: string) => {
      const lines = linesOf(given.has('returns') ? text.replaceAll('\r\n', '\n') : text).map(this.#key);
      // The last line differs from one that has its newline, unless blanks don't count.
      if (text !== '' && !text.endsWith('\n') && !given.has('spaces') && !given.has('allSpaces'))
        lines[lines.length - 1] += '\n';
      return lines;
    };
    const [a, b] = [keys(old), keys(recent)];
    const patterns = given.values('matching').map((pattern) => posixRegex(pattern));
    const isIgnored = (line: string) =>
      (given.has('blankLines') && line === '') || patterns.some((pattern) => pattern.test(line));
    return changesBetween(a, b).filter(({ from, to, newFrom, newTo }) => {
      if (patterns.length === 0 && !given.has('blankLines')) return true;
      return ![...a.slice(from, to), ...b.slice(newFrom, newTo)].every(isIgnored);
    });
  }

  #show(old: Side, recent: Side, changes: readonly Change[]): string {
    const { given, process } = this;
    const when = given.value('color') ?? 'auto';
    const style = given.given.findLast(({ key }) =>
      ['normal', 'copied', 'context', 'unified', 'lines', 'ed', 'rcs', 'columns', 'function'].includes(key),
    )?.key;
    const look: Look = {
      colour: given.has('color') && (when === 'always' || (when === 'auto' && process.stdout.isTerminal)),
      context: Number(given.value('lines') ?? given.value('context') ?? 3),
      expandsTabs: given.has('expand'),
      showsFunction: given.has('function'),
    };
    if (given.has('unified') || given.has('lines')) return unified(old, recent, changes, look);
    switch (style) {
      case 'copied':
      case 'context':
      case 'function':
        return contextual(old, recent, changes, look);
      case 'ed':
        return edScript(old, recent, changes);
      case 'rcs':
        return rcsScript(old, recent, changes);
      case 'columns':
        return sideBySide(old, recent, changes, {
          width: Number(given.value('width') ?? 130),
          hidesCommon: given.has('hidesCommon'),
          leftOnly: given.has('left'),
        });
      default:
        return normal(old, recent, changes, look);
    }
  }
}

/** What of a line counts. */
function comparedPart(given: DiffOptions): (line: string) => string {
  return (line) => {
    let part = line;
    if (given.has('tabs'))
      part = part.replace(/([^\t]*)\t/g, (_, before: string) => before.padEnd(Math.floor(before.length / 8 + 1) * 8));
    if (given.has('allSpaces')) part = part.replace(/\s+/g, '');
    else if (given.has('spaces')) part = part.replace(/\s+/g, ' ').trimEnd();
    else if (given.has('trailing')) part = part.trimEnd();
    return given.has('ignoreCase') ? part.toLowerCase() : part;
  };
}
