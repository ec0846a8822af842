import { randomUuid } from '../../../kernel/random';
import { FileError, linkFile, lookup, removeFile } from '../../../machine/files';
import type { Program, ProgramTable } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import {
  absolute,
  attempt,
  changing,
  complain,
  eachInput,
  missingOperand,
  quoted,
  shellQuoted,
  wrongCall,
} from '../coreutils/common';
import { runWrapped } from '../shell/run';
import { cal } from './calendar';
import { col, colrm } from './columns';
import { dracut } from './dracut';
import { getopt } from './getopt';
import { rename } from './rename';

/** link: another name for a file, without any option. */
const link: Program = (process) =>
  withOptions(process, [], async (options) => {
    const [from, to, extra] = options.operands;
    if (from === undefined || to === undefined) return missingOperand(process, from);
    if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
    try {
      process.transact((_, machine) =>
        linkFile(machine, absolute(process, from), absolute(process, to), changing(process)),
      );
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `cannot create link ${shellQuoted(to)} to ${shellQuoted(from)}: ${error.text}`);
      return 1;
    }
  });

/** tsort: an order in which everything comes behind what it depends on. */
const tsort: Program = (process) =>
  withOptions(process, [], async (options) => {
    let words: string[] = [];
    const status = await eachInput(process, options.operands.slice(0, 1), async (text) => {
      words = text.split(/\s+/).filter((word) => word !== '');
    });
    if (status !== 0) return status;
    if (words.length % 2 === 1) {
      await complain(process, `${options.operands[0] ?? '-'}: input contains an odd number of tokens`);
      return 1;
    }
    const before = new Map<string, Set<string>>(words.map((word) => [word, new Set()]));
    for (let i = 0; i < words.length; i += 2)
      if (words[i] !== words[i + 1]) before.get(words[i + 1] as string)?.add(words[i] as string);
    while (before.size > 0) {
      const [next = [...before.keys()][0] as string] = [...before]
        .filter(([, needs]) => needs.size === 0)
        .map(([word]) => word);
      if (before.get(next)?.size) {
        await complain(process, `${options.operands[0] ?? '-'}: input contains a loop:`);
        return 1;
      }
      await process.stdout.write(`${next}\n`);
      before.delete(next);
      for (const needs of before.values()) needs.delete(next);
    }
    return 0;
  });

/** nologin: the shell of accounts that nobody logs in to. */
const nologin: Program = async (process) => {
  await process.stdout.write('This account is currently not available.\n');
  return 1;
};

const UNITS = ['', 'K', 'M', 'G', 'T', 'P', 'E'];

/** numfmt: numbers with units, and back. */
const numfmt: Program = (process) =>
  withOptions(
    process,
    optionList('--from=VALUE', '--to=VALUE', '--suffix=VALUE', '--padding=VALUE'),
    async (options) => {
      const words =
        options.operands.length > 0 ? options.operands : (await process.stdin.readAll()).split('\n').filter(Boolean);
      const base = (how: string | undefined) => (how === 'si' ? 1000 : 1024);
      const [from, to] = [options.value('from') ?? 'none', options.value('to') ?? 'none'];
      for (const word of words) {
        const match = /^\s*(-?\d+(?:\.\d+)?)([KMGTPE]?)(i?)(.*)$/.exec(word);
        if (!match || (match[2] !== '' && from === 'none')) {
          await complain(
            process,
            match
              ? `rejecting suffix in input: ${quoted(word)} (consider using --from)`
              : `invalid number: ${quoted(word)}`,
          );
          return 2;
        }
        const [, digits = '0', letter = '', , rest = ''] = match;
        let value = Number(digits) * base(from) ** UNITS.indexOf(letter);
        let text = String(value);
        if (to !== 'none') {
          let unit = 0;
          while (Math.abs(value) >= base(to) && unit < UNITS.length - 1) {
            value /= base(to);
            unit++;
          }
          // Away from zero, as sizes are rounded elsewhere too.
          const shown =
            unit > 0 && Math.ceil(value * 10) / 10 < 10
              ? (Math.ceil(value * 10) / 10).toFixed(1)
              : String(Math.ceil(value));
          text = `${shown}${UNITS[unit]}${to === 'iec-i' && unit > 0 ? 'i' : ''}`;
        }
        const full = `${text}${options.value('suffix') ?? ''}${rest}`;
        await process.stdout.write(`${full.padStart(Number(options.value('padding') ?? 0))}\n`);
      }
      return 0;
    },
  );

/** shred: nothing of an overwritten file can be read here anyway; with -u it is gone. */
const shred: Program = (process) =>
  withOptions(
    process,
    optionList('-u', '-f, --force', 'passes: -n, --iterations=VALUE', '-z, --zero', '-v, --verbose'),
    async (options) => {
      if (options.operands.length === 0) return wrongCall(process, 'missing file operand');
      let status = 0;
      for (const file of options.operands) {
        const done = await attempt(process, `${file}: failed to open for writing`, () =>
          process.transact((_, machine) => {
            const inode = lookup(machine, absolute(process, file));
            if (inode?.kind !== 'file') throw new FileError('ENOENT', file);
            inode.content = '\0'.repeat(inode.content.length);
            if (options.has('u')) removeFile(machine, absolute(process, file), changing(process));
          }),
        );
        if (!done) status = 1;
      }
      return status;
    },
  );

/** stdbuf: programs write at once here, so that nothing has to be set. */
const stdbuf: Program = (process) =>
  withOptions(
    process,
    optionList('-i, --input=VALUE', '-o, --output=VALUE', '-e, --error=VALUE'),
    async (options) =>
      options.operands.length === 0 ? missingOperand(process) : runWrapped(process, options.operands),
    { stopAtOperand: true, status: 125 },
  );

const uuidgen: Program = (process) =>
  withOptions(process, optionList('-r, --random', '-t, --time'), async () => {
    await process.stdout.write(`${process.transact((world) => randomUuid(world))}\n`);
    return 0;
  });

const PLACES = ['/usr/bin', '/usr/sbin', '/etc', '/usr/share', '/usr/lib', '/usr/lib64', '/usr/libexec'];

/** whereis: programs, and what else is called so. */
const whereis: Program = (process) =>
  withOptions(process, optionList('-b', '-m', '-s'), async (options) => {
    for (const name of options.operands) {
      const found = PLACES.map((place) => `${place}/${name}`).filter((path) => lookup(process.machine, path));
      await process.stdout.write(`${[`${name}:`, ...found].join(' ')}\n`);
    }
    return 0;
  });

const dnsdomainname: Program = async (process) => {
  const { hostname } = process.machine;
  const at = hostname.indexOf('.');
  if (at >= 0) await process.stdout.write(`${hostname.slice(at + 1)}\n`);
  return 0;
};

const domainname: Program = async (process) => {
  await process.stdout.write('(none)\n');
  return 0;
};

export const programs: ProgramTable = {
  cal,
  col,
  colrm,
  dnsdomainname,
  domainname,
  dracut,
  getopt,
  link,
  nologin,
  numfmt,
  rename,
  shred,
  stdbuf,
  tsort,
  uuidgen,
  whereis,
};
