import { byteLength, sliceBytes } from '../../../machine/bytes';
import { FileError, lookup } from '../../../machine/files';
import { openInput } from '../../../shell/openpath';
import type { Input, Process } from '../../../shell/process';
import { flushSyslog, isSyslogPath } from '../../../shell/syslog';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, complain, eachOperand, quoted } from './common';
import { type Amount, amountOf, complaint, counts, digitIn, headings } from './head-tail-options';

const tailOptions = optionList(
  ...counts,
  'digit: -0, -1, -2, -3, -4, -5, -6, -7, -8, -9',
  '-f, --follow[=VALUE]',
  'followName: -F',
  harmless('-s, --sleep-interval=VALUE', '--max-unchanged-stats=VALUE'),
  '--pid=VALUE',
  '--retry',
);

export const tail = program(gnu(tailOptions, { rewrite: oldTail }), async (process, options) => {
  if (options.has('digit')) return complain(process, `option used in invalid context -- ${digitIn(process.argv)}`);
  const amount = await amountOf(process, options);
  if (!amount) return 1;
  const files = options.operands.length === 0 ? ['-'] : options.operands;
  const heading = headings(process, options, files);
  const opened: string[] = [];
  const status = await eachOperand(
    process,
    files,
    async (input, name) => {
      await heading(name);
      await lastOf(input, amount, (text) => process.stdout.write(text));
      opened.push(name);
    },
    complaint,
  );
  if (!options.has('follow') && !options.has('followName')) return status;
  const byName = options.has('followName') || options.value('follow') === 'name';
  const retries = options.has('followName') || options.has('retry');
  const followed = (retries ? files : opened).filter((file) => file !== '-');
  if (followed.length === 0 && opened.length === 0) return complain(process, 'no files remaining');
  await new Follower(process, byName, heading).run(followed, options.value('pid'));
  return status;
});

/** tail's old way takes one file at most. */
function oldTail(argv: readonly string[]): string[] {
  const files = argv.slice(2);
  if (files.length > 1 || (files[0]?.startsWith('-') && files[0] !== '-')) return [...argv];
  const match = /^([-+])(\d*)([bcl]?)(f?)$/.exec(argv[1] ?? '');
  if (!match || match[0].length < 2 || (match[1] === '-' && match[2] === '')) return [...argv];
  const [, sign = '', count = '', unit = '', follow = ''] = match;
  const value = `${sign === '+' ? '+' : ''}${count || '10'}${unit === 'b' ? 'b' : ''}`;
  return [
    argv[0] as string,
    `-${unit === 'c' || unit === 'b' ? 'c' : 'n'}${value}`,
    ...(follow ? ['-f'] : []),
    ...files,
  ];
}

async function lastOf(input: Input, amount: Amount, print: (text: string) => Promise<void>): Promise<void> {
  const { count, separator, sign, unit } = amount;
  if (sign === '+') {
    let skip = Math.max(0, count - 1);
    for (let part = await input.read(); part !== null; part = await input.read()) {
      if (unit === 'bytes') {
        const size = byteLength(part);
        if (size > skip) await print(sliceBytes(part, skip));
        skip = Math.max(0, skip - size);
        continue;
      }
      let at = 0;
      while (skip > 0 && at < part.length) {
        const end = part.indexOf(separator, at);
        at = end < 0 ? part.length : end + 1;
        if (end >= 0) skip--;
      }
      await print(part.slice(at));
    }
    return;
  }
  const text = await input.readAll();
  if (unit === 'bytes') {
    await print(sliceBytes(text, Math.max(0, byteLength(text) - count)));
    return;
  }
  let at = text.length;
  for (let left = count; left > 0 && at > 0; left--) at = at < 2 ? 0 : text.lastIndexOf(separator, at - 2) + 1;
  await print(text.slice(at));
}

async function holdOpen(process: Process, file: string): Promise<void> {
  try {
    await openInput(process, file);
  } catch (error) {
    // With --retry, a file that can't be read is followed all the same.
    if (!(error instanceof FileError)) throw error;
  }
}

/** Prints what is appended to files, until a signal ends it. */
class Follower {
  readonly #seen = new Map<string, string | undefined>();
  #last = '';

  constructor(
    readonly process: Process,
    readonly byName: boolean,
    readonly heading: (name: string) => Promise<void>,
  ) {}

  /** `pid`: ends when that process does. */
  async run(files: readonly string[], pid: string | undefined): Promise<void> {
    const { process } = this;
    for (const file of files) this.#seen.set(file, this.#text(file));
    this.#last = files.at(-1) ?? '';
    // The files stay open, and keep their file systems busy, until tail ends.
    for (const file of files) if (this.#seen.get(file) !== undefined) await holdOpen(process, file);
    const followsSyslog = files.some((file) => isSyslogPath(process.machine, absolute(process, file)));
    let logged = process.machine.log.at(-1);
    for (;;) {
      const changed = await process.until(() => {
        if (pid !== undefined && !process.machine.processes[Number(pid)]) return '';
        if (followsSyslog && process.machine.log.at(-1) !== logged) return null;
        return files.find((file) => this.#text(file) !== this.#seen.get(file));
      });
      if (changed === '') return;
      if (changed === null) {
        process.transact(flushSyslog);
        logged = process.machine.log.at(-1);
      } else if (changed !== undefined) await this.#show(changed);
    }
  }

  #text(file: string): string | undefined {
    const inode = lookup(this.process.machine, absolute(this.process, file));
    return inode?.kind === 'file' ? inode.content : undefined;
  }

  async #show(file: string): Promise<void> {
    const now = this.#text(file);
    const before = this.#seen.get(file);
    // Who follows the file itself doesn't see that its name is gone.
    if (now === undefined && !this.byName) {
      this.#seen.set(file, undefined);
      return;
    }
    this.#seen.set(file, now);
    const { process } = this;
    if (now === undefined) {
      await complain(process, `${quoted(file)} has become inaccessible: No such file or directory`);
      return;
    }
    if (before === undefined) await complain(process, `${quoted(file)} has appeared;  following new file`);
    const grown = before !== undefined && now.startsWith(before);
    if (before !== undefined && !grown) await complain(process, `${file}: file truncated`);
    if (this.#last !== file) await this.heading(file);
    this.#last = file;
    await process.stdout.write(grown ? now.slice(before.length) : now);
  }
}
