import { entryOf } from '../../../kernel/records';
import { bytesOf, textOf } from '../../../machine/bytes';
import { boundProcess } from '../../../shell/bound';
import { holdingItems } from '../../../shell/memory';
import { COST } from '../../../shell/work-budget';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { complain, quoted, wrongCall } from './common';

/** A mistake in one of the sets. */
class SetError extends Error {}

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);
const codes = (text: string) => [...text].map((character) => character.charCodeAt(0));
const upper = range(65, 90);
const lower = range(97, 122);
const digits = range(48, 57);

/** Bytes of the classes, in their order. */
const classes: Readonly<Record<string, readonly number[]>> = {
  alnum: [...digits, ...upper, ...lower],
  alpha: [...upper, ...lower],
  blank: [9, 32],
  cntrl: [...range(0, 31), 127],
  digit: digits,
  graph: range(33, 126),
  lower,
  print: range(32, 126),
  punct: codes('!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'),
  space: [...range(9, 13), 32],
  upper,
  xdigit: [...digits, ...range(65, 70), ...range(97, 102)],
};

const escapes: Readonly<Record<string, number>> = { a: 7, b: 8, f: 12, n: 10, r: 13, t: 9, v: 11, '\\': 92 };

interface Item {
  readonly bytes: readonly number[];
  /** The class that it is. */
  readonly name?: string;
  /** `[x*]`: as often as the other set needs. */
  readonly fills?: boolean;
}

/** The members of a set as it is typed. Throws SetError. */
function itemsOf(text: string): Item[] {
  // Escaped characters are never special: they are kept apart from the others.
  const units: { byte: number; escaped: boolean }[] = [];
  const bytes = bytesOf(text);
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] as number;
    if (byte !== 92 || i + 1 === bytes.length) {
      units.push({ byte, escaped: false });
      continue;
    }
    const octal = /^[0-7]{1,3}/.exec(textOf(bytes.subarray(i + 1, i + 4)))?.[0];
    if (octal !== undefined) {
      const fits = Number.parseInt(octal, 8) < 256 ? octal : octal.slice(0, 2);
      units.push({ byte: Number.parseInt(fits, 8), escaped: true });
      i += fits.length;
      continue;
    }
    const next = bytes[++i] as number;
    units.push({ byte: entryOf(escapes, String.fromCharCode(next)) ?? next, escaped: true });
  }
  const plain = units.map(({ byte, escaped }) => (escaped ? '\0' : String.fromCharCode(byte))).join('');
  const items: Item[] = [];
  for (let i = 0; i < units.length;) {
    const rest = plain.slice(i);
    const named = /^\[:([a-z]*):\]/.exec(rest);
    if (named) {
      const [whole, name = ''] = named;
      const members = entryOf(classes, name);
      if (!members) throw new SetError(`invalid character class ${quoted(name)}`);
      items.push({ bytes: members, name });
      i += whole.length;
      continue;
    }
    if (/^\[=[\s\S]=\]/.test(rest)) {
      items.push({ bytes: [(units[i + 2] as { byte: number }).byte] });
      i += 5;
      continue;
    }
    const repeated = /^\[[\s\S]\*(\d*)\]/.exec(rest);
    if (repeated) {
      const [whole, count = ''] = repeated;
      const { byte } = units[i + 1] as { byte: number };
      const times = Number.parseInt(count || '0', count.startsWith('0') ? 8 : 10);
      items.push(
        times === 0 ? { bytes: [byte], fills: true } : { bytes: new Array<number>(holdingItems(times)).fill(byte) },
      );
      i += whole.length;
      continue;
    }
    const { byte } = units[i] as { byte: number };
    const last = units[i + 2];
    if (rest.charAt(1) === '-' && last) {
      if (last.byte < byte) {
        const name = `${String.fromCharCode(byte)}-${String.fromCharCode(last.byte)}`;
        throw new SetError(`range-endpoints of '${name}' are in reverse collating sequence order`);
      }
      items.push({ bytes: range(byte, last.byte) });
      i += 3;
      continue;
    }
    items.push({ bytes: [byte] });
    i++;
  }
  return items;
}

const isCase = ({ name }: Item) => name === 'upper' || name === 'lower';

/** What each byte of the first set becomes. Throws SetError. */
function translation(
  first: readonly Item[],
  second: readonly Item[],
  complement: boolean,
  truncate: boolean,
): number[] {
  const table = range(0, 255);
  const from = complement ? others(first) : first.flatMap(({ bytes }) => bytes);
  if (second.some((item) => item.name !== undefined && !isCase(item)))
    throw new SetError(
      "when translating, the only character classes that may appear in\nstring2 are 'upper' and 'lower'",
    );
  const fixed = second.reduce((sum, { bytes, fills }) => sum + (fills ? 0 : bytes.length), 0);
  const to: number[] = [];
  let at = 0;
  for (const item of second) {
    if (isCase(item)) {
      // Case is converted where the same kind of class stands at the same place of the first set.
      let start = 0;
      const partner = first.find((other) => {
        const found = start === at;
        start += other.bytes.length;
        return found;
      });
      if (!partner || !isCase(partner) || complement)
        throw new SetError('misaligned [:upper:] and/or [:lower:] construct');
    }
    const bytes = item.fills
      ? new Array<number>(Math.max(0, from.length - fixed)).fill(item.bytes[0] as number)
      : item.bytes;
    at += bytes.length;
    for (const byte of bytes) to.push(byte);
  }
  if (to.length === 0 && !truncate) throw new SetError('when not truncating set1, string2 must be non-empty');
  from.forEach((byte, i) => {
    const target = to[i] ?? (truncate ? undefined : to.at(-1));
    if (target !== undefined) table[byte] = target;
  });
  return table;
}

function others(items: readonly Item[]): number[] {
  const members = new Set(items.flatMap(({ bytes }) => bytes));
  return range(0, 255).filter((byte) => !members.has(byte));
}

const trOptions = optionList(
  'complement: -c, -C, --complement',
  '-d, --delete',
  'squeeze: -s, --squeeze-repeats',
  'truncate: -t, --truncate-set1',
);

/** tr works on bytes, as the real one does. */
export const tr = program(gnu(trOptions, { order: 'first' }), async (process, options) => {
  const [first, second, extra] = options.operands;
  const deletes = options.has('delete');
  const squeezes = options.has('squeeze');
  const most = deletes && !squeezes ? 1 : 2;
  if (first === undefined) return wrongCall(process, 'missing operand');
  if (second === undefined && deletes === squeezes) {
    const reason = deletes
      ? 'Two strings must be given when both deleting and squeezing repeats.'
      : 'Two strings must be given when translating.';
    return wrongCall(process, `missing operand after ${quoted(first)}\n${reason}`);
  }
  const superfluous = most === 1 ? second : extra;
  if (superfluous !== undefined) {
    const reason = most === 1 ? '\nOnly one string may be given when deleting without squeezing repeats.' : '';
    return wrongCall(process, `extra operand ${quoted(superfluous)}${reason}`);
  }
  let table: readonly number[] = range(0, 255);
  let removed = new Set<number>();
  let squeezed = new Set<number>();
  try {
    const from = itemsOf(first);
    const to = second === undefined ? [] : itemsOf(second);
    const chosen = options.has('complement') ? others(from) : from.flatMap(({ bytes }) => bytes);
    if (deletes) removed = new Set(chosen);
    else if (second !== undefined) table = translation(from, to, options.has('complement'), options.has('truncate'));
    if (squeezes) squeezed = new Set(second === undefined ? chosen : to.flatMap(({ bytes }) => bytes));
  } catch (error) {
    if (!(error instanceof SetError)) throw error;
    return complain(process, error.message);
  }
  let last = -1;
  for (let part = await process.stdin.read(); part !== null; part = await process.stdin.read()) {
    boundProcess(process).spend(COST.byte * part.length);
    const bytes = bytesOf(part);
    const out = new Uint8Array(bytes.length);
    let length = 0;
    for (const byte of bytes) {
      if (removed.has(byte)) continue;
      const shown = table[byte] as number;
      if (shown === last && squeezed.has(shown)) continue;
      last = shown;
      out[length++] = shown;
    }
    await process.stdout.write(textOf(out.subarray(0, length)));
  }
  return 0;
});
