import { bytesOf } from '../../../machine/bytes';
import { lookup } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, complain, eachOperand } from './common';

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
export const cat = program(gnu(catOptions), async (process, options) => {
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
    for (let at = 0; at < text.length;) {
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
