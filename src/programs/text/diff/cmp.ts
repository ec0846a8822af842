import manualPage from '../../../../content/man/commands/cmp.txt?raw';
import { bytesOf } from '../../../machine/bytes';
import { FileError, fileSize, peekInode } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import type { Input, Process } from '../../../shell/process';
import { helpFrom } from '../../kit/help';
import { BufferedWriter } from '../../kit/lines';
import { optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { headCount } from '../../kit/size';
import { showBytes } from '../../system/coreutils/cat';
import { absolute, complain, openOperand } from '../../system/coreutils/common';

const options = optionList(
  'bytes: -b, --print-bytes',
  'skip: -i, --ignore-initial=SKIP',
  'all: -l, --verbose',
  'limit: -n, --bytes=LIMIT',
  '-s, --quiet, --silent',
  '-v, --version',
  '--help',
);

const hint = "cmp: Try 'cmp --help' for more information.\n";
const help = helpFrom(manualPage, 'Usage: cmp [OPTION]... FILE1 [FILE2 [SKIP1 [SKIP2]]]');

export const cmp = program(
  {
    options,
    usage: hint,
    status: 2,
    answers: { help, version: 'cmp (GNU diffutils) 3.7\n' },
  },
  async (process, given) => {
    const [first, second = '-', ...skips] = given.operands;
    if (first === undefined) {
      await process.stderr.write(`cmp: missing operand after 'cmp'\n${hint}`);
      return 2;
    }
    const [left, right = left] = skips.length > 0 ? skips : (given.value('skip') ?? '0').split(':');
    const wrong = [left, right].find((skip) => readQuantity(skip ?? '0', headCount) === undefined);
    if (wrong !== undefined) {
      await process.stderr.write(`cmp: invalid --ignore-initial value '${wrong}'\n${hint}`);
      return 2;
    }
    const quiet = given.has('quiet');
    const files: Source[] = [];
    for (const [name, skip] of [
      [first, left],
      [second, right],
    ] as const) {
      try {
        files.push(new Source(name, await openOperand(process, name), readQuantity(skip ?? '0', headCount) ?? 0));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (!quiet) await complain(process, `${name}: ${error.text}`);
        return 2;
      }
    }
    const out = new BufferedWriter(process.stdout);
    const status = await compare(process, files as [Source, Source], given, out);
    await out.flush();
    return status;
  },
);

/** An input that is read block by block: it may be a disk. */
class Source {
  #block: Uint8Array = new Uint8Array();

  /** `used`: bytes from the beginning of the block on that are done with. */
  constructor(
    readonly name: string,
    private readonly input: Input,
    public used: number,
  ) {}

  /** None at the end. */
  async ahead(): Promise<Uint8Array> {
    while (this.used >= this.#block.length) {
      const part = await this.input.read();
      if (part === null) break;
      this.used -= this.#block.length;
      this.#block = bytesOf(part);
    }
    return this.#block.subarray(this.used);
  }
}

async function compare(
  process: Process,
  files: readonly [Source, Source],
  { has, value }: ParsedArgs,
  out: BufferedWriter,
): Promise<number> {
  const [first, second] = files;
  const limit = readQuantity(value('limit') ?? 'x', headCount) ?? 2 ** 63;
  const sizes = files
    .map(({ name }) => peekInode(process.machine, absolute(process, name)))
    .map((inode) => (inode?.kind === 'file' ? fileSize(inode) : limit));
  const width = String(Math.min(limit, ...sizes)).length;
  const shown = (byte = 0, columnWidth = 0) =>
    byte.toString(8).padStart(3) + (has('bytes') ? ` ${showBytes(String.fromCharCode(byte)).padEnd(columnWidth)}` : '');
  let [at, line, endsLine, status] = [0, 1, false, 0];
  while (at < limit) {
    const [a, b] = [await first.ahead(), await second.ahead()];
    const shared = Math.min(a.length, b.length, limit - at);
    if (a.length + b.length === 0) break;
    if (shared === 0) {
      const where = has('all') ? '' : endsLine ? `, line ${line - 1}` : `, in line ${line}`;
      await out.flush();
      if (!has('quiet'))
        await complain(
          process,
          `EOF on ${(a.length === 0 ? first : second).name} ${at === 0 ? 'which is empty' : `after byte ${at}${where}`}`,
        );
      return 1;
    }
    for (let i = 0; i < shared; i++) {
      if (a[i] === b[i]) {
        if (a[i] === 10) line++;
        continue;
      }
      if (has('quiet')) return 1;
      if (!has('all')) {
        out.add(
          `${first.name} ${second.name} differ: byte ${at + i + 1}, line ${line}${has('bytes') ? ` is ${shown(a[i])} ${shown(b[i])}` : ''}\n`,
        );
        return 1;
      }
      status = 1;
      out.add(`${String(at + i + 1).padStart(width)} ${shown(a[i], 4)} ${shown(b[i])}\n`);
    }
    await out.flush();
    for (const file of files) file.used += shared;
    [at, endsLine] = [at + shared, a[shared - 1] === 10];
  }
  return status;
}
