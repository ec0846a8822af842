import { bytesOf } from '../../../machine/bytes';
import { lookup } from '../../../machine/files';
import { holdingItems } from '../../../shell/memory';
import type { Process, Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { posixRegex } from '../../posix-regex';
import { absolute, complain, eachOperand, filterLines, linesOf, wrongCall } from './common';

const catOptions = optionList(
  '-n, --number',
  'nonblank: -b, --number-nonblank',
  'squeeze: -s, --squeeze-blank',
  'ends: -E, --show-ends',
  'tabs: -T, --show-tabs',
  'all: -A, --show-all',
  'nonprinting: -v, --show-nonprinting',
  '-e',
  '-t',
  'unbuffered: -u',
);

/** cat: what comes is printed as it comes. */
export const cat: Program = (process) =>
  withOptions(process, catOptions, async (options) => {
    const has = (...keys: string[]) => options.given.some(({ key }) => keys.includes(key));
    const marks = {
      ends: has('ends', 'all', 'e'),
      tabs: has('tabs', 'all', 't'),
      bytes: has('nonprinting', 'all', 'e', 't'),
      number: has('nonblank') ? 'nonblank' : has('number') ? 'all' : null,
      squeeze: has('squeeze'),
    } as const;
    const plain = options.given.every(({ key }) => key === 'unbuffered');
    const shown = plain ? (text: string) => text : decorator(marks);
    const operands = options.operands.filter((operand) => !isOutput(process, operand));
    for (const operand of options.operands) {
      if (!operands.includes(operand)) await complain(process, `${operand}: input file is output file`);
    }
    if (operands.length < options.operands.length && operands.length === 0) return 1;
    const status = await eachOperand(process, operands, async (input) => {
      for (let part = await input.read(); part !== null; part = await input.read())
        await process.stdout.write(shown(part));
    });
    return operands.length < options.operands.length ? 1 : status;
  });

/** Whether a file is the one that is written: it would grow for ever. */
function isOutput(process: Process, operand: string): boolean {
  const { path } = process.stdout;
  if (!path || operand === '-') return false;
  const output = lookup(process.machine, path);
  return (
    output !== undefined &&
    output.kind === 'file' &&
    output.content !== '' &&
    lookup(process.machine, absolute(process, operand)) === output
  );
}

interface Marks {
  readonly ends: boolean;
  readonly tabs: boolean;
  readonly bytes: boolean;
  readonly number: 'all' | 'nonblank' | null;
  readonly squeeze: boolean;
}

/** Shows a text, part by part, with the marks that were asked for. */
function decorator(marks: Marks): (text: string) => string {
  let line = 0;
  let atStart = true;
  let blanks = 0;
  return (text) => {
    let out = '';
    for (let at = 0; at < text.length; ) {
      const end = text.indexOf('\n', at);
      const body = text.slice(at, end < 0 ? undefined : end);
      at = end < 0 ? text.length : end + 1;
      const blank = atStart && body === '' && end >= 0;
      blanks = blank ? blanks + 1 : 0;
      if (marks.squeeze && blanks > 1) continue;
      if (atStart && marks.number && !(blank && marks.number === 'nonblank')) out += `${String(++line).padStart(6)}\t`;
      let visible = marks.bytes ? showBytes(body) : body;
      if (marks.tabs) visible = visible.replaceAll('\t', '^I');
      out += visible + (end < 0 ? '' : marks.ends ? '$\n' : '\n');
      atStart = end >= 0;
    }
    return out;
  };
}

/** `^X` for control characters, `M-x` for bytes above 0x7f. */
export function showBytes(text: string): string {
  const low = (byte: number) =>
    byte === 0x7f ? '^?' : byte < 0x20 ? `^${String.fromCharCode(byte + 64)}` : String.fromCharCode(byte);
  return /^[\x20-\x7e\t]*$/.test(text)
    ? text
    : [...bytesOf(text)]
        .map((byte) => (byte === 9 ? '\t' : byte < 0x80 ? low(byte) : `M-${low(byte - 0x80)}`))
        .join('');
}

export const tac: Program = (process) =>
  withOptions(process, optionList('-b, --before', '-r, --regex', '-s, --separator=VALUE'), async (options) => {
    if (options.has('regex')) return wrongCall(process, 'regular expressions as separators are not supported here');
    const separator = options.value('separator') ?? '\n';
    const before = options.has('before');
    return eachOperand(
      process,
      options.operands,
      async (input) => {
        const pieces = (await input.readAll()).split(separator);
        const records = before
          ? pieces.map((piece, i) => (i > 0 ? separator + piece : piece))
          : pieces.map((piece, i) => (i < pieces.length - 1 ? piece + separator : piece));
        await process.stdout.write(records.reverse().join(''));
      },
      (error, name) =>
        error.code === 'EISDIR'
          ? `${name}: read error: Invalid argument`
          : `failed to open '${name}' for reading: ${error.text}`,
    );
  });

export const rev: Program = (process) =>
  withOptions(process, [], async (options) =>
    eachOperand(
      process,
      options.operands,
      async (input) => {
        const text = await input.readAll();
        const reversed = linesOf(text).map((line) => {
          holdingItems(line.length);
          return [...line].reverse().join('');
        });
        await process.stdout.write(reversed.join('\n') + (text.endsWith('\n') ? '\n' : ''));
      },
      (error, name) => (error.code === 'EISDIR' ? `${name}: 0: ${error.text}` : `cannot open ${name}: ${error.text}`),
    ),
  );

const styles: Readonly<Record<string, (line: number, width: number) => string>> = {
  ln: (line, width) => String(line).padEnd(width),
  rn: (line, width) => String(line).padStart(width),
  rz: (line, width) => String(line).padStart(width, '0'),
};

export const nl: Program = (process) =>
  withOptions(
    process,
    optionList(
      'body: -b, --body-numbering=VALUE',
      'start: -v, --starting-line-number=VALUE',
      'increment: -i, --line-increment=VALUE',
      'format: -n, --number-format=VALUE',
      'width: -w, --number-width=VALUE',
      'separator: -s, --number-separator=VALUE',
    ),
    async (options) => {
      const width = Number(options.value('width') ?? 6);
      const format = options.value('format') ?? 'rn';
      const style = styles[format];
      if (!style) return wrongCall(process, `invalid line numbering format: ‘${format}’`);
      const body = options.value('body') ?? 't';
      if (!/^([atn]$|p)/.test(body)) {
        await complain(process, `invalid body numbering style: ‘${body}’`);
        return 1;
      }
      const pattern = body.startsWith('p') ? posixRegex(body.slice(1)) : null;
      const counts = (line: string) => (pattern ? pattern.test(line) : body === 'a' || (body === 't' && line !== ''));
      const separator = options.value('separator') ?? '\t';
      const step = Number(options.value('increment') ?? 1);
      let number = Number(options.value('start') ?? 1) - step;
      return filterLines(process, options.operands, (line) => {
        if (!counts(line)) return `${' '.repeat(width + separator.length)}${line}\n`;
        number += step;
        return `${style(number, width)}${separator}${line}\n`;
      });
    },
  );
