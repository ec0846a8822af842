import { entryOf } from '../../../kernel/records';
import { readQuantity } from '../../../machine/quantity';
import { BufferedWriter } from '../../kit/lines';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { headCount } from '../../kit/size';
import { gnu } from '../../options';
import { complain, eachOperand, quoted } from '../../system/coreutils/common';
import { characterName, dotted, eachString, numberAt, Rows } from './rows';

const odOptions = optionList(
  'radix: -A, --address-radix=VALUE',
  '--endian=VALUE',
  'skip: -j, --skip-bytes=VALUE',
  'count: -N, --read-bytes=VALUE',
  'strings: -S, --strings[=VALUE]',
  'type: -t, --format=VALUE',
  'all: -v, --output-duplicates',
  'width: -w, --width[=VALUE]',
  '-a',
  '-b',
  '-c',
  '-d',
  '-f',
  '-h',
  '-i',
  '-l',
  '-o',
  '-s',
  '-x',
);

/** The old letters and the types that they stand for. */
const traditional: Readonly<Record<string, string>> = {
  a: 'a',
  b: 'o1',
  c: 'c',
  d: 'u2',
  f: 'f4',
  h: 'x2',
  i: 'd4',
  l: 'd8',
  o: 'o2',
  s: 'd2',
  x: 'x2',
};

const controls =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  );

interface Format {
  readonly size: number;
  /** Width of the widest value. */
  readonly width: number;
  readonly show: (row: Uint8Array, at: number, isBig: boolean) => string;
  /** Whether the text stands behind. */
  readonly text: boolean;
}

const sizeNames: Readonly<Record<string, number>> = { C: 1, S: 2, I: 4, L: 8, F: 4, D: 8 };

/** The formats of a type string such as `x1z`; or what is wrong with it. */
function formatsOf(type: string): Format[] | string {
  const formats: Format[] = [];
  for (let rest = type; rest !== '';) {
    const match = /^([acdfoux])(\d+|[CSILFD])?(z?)/.exec(rest);
    if (!match) return `invalid character '${rest.charAt(0)}' in type string ${quoted(type)}`;
    const [whole, letter = '', given, text = ''] = match;
    const size = given === undefined ? (letter === 'f' ? 8 : 4) : (entryOf(sizeNames, given) ?? Number(given));
    if (![1, 2, 4, 8].includes(size) || (letter === 'f' && size < 4))
      return `invalid type string ${quoted(type)};\nthis system doesn't provide a ${size}-byte ${letter === 'f' ? 'floating point' : 'integral'} type`;
    formats.push({ ...formatOf(letter, size), text: text !== '' });
    rest = rest.slice(whole.length);
  }
  return formats;
}

function formatOf(letter: string, size: number): Omit<Format, 'text'> {
  const bits = BigInt(8 * size);
  const most = (1n << bits) - 1n;
  switch (letter) {
    case 'a':
      return {
        size: 1,
        width: 3,
        show: (row, at) => {
          const byte = (row[at] as number) & 0x7f;
          return byte === 127 ? 'del' : (controls[byte] ?? String.fromCharCode(byte));
        },
      };
    case 'c':
      return { size: 1, width: 3, show: (row, at) => characterName(row[at] as number) };
    case 'd':
      return {
        size,
        width: String(-(1n << (bits - 1n))).length,
        show: (row, at, isBig) => String(BigInt.asIntN(8 * size, numberAt(row, at, size, isBig))),
      };
    case 'f':
      return {
        size,
        width: size === 4 ? 15 : 24,
        show: (row, at, isBig) => real(numberAt(row, at, size, isBig), size),
      };
    default: {
      const base = letter === 'o' ? 8 : letter === 'x' ? 16 : 10;
      const width = most.toString(base).length;
      return {
        size,
        width,
        show: (row, at, isBig) => {
          const digits = numberAt(row, at, size, isBig).toString(base);
          return letter === 'u' ? digits : digits.padStart(width, '0');
        },
      };
    }
  }
}

/** The shortest number that gives the same bytes again. */
function real(bits: bigint, size: number): string {
  const view = new DataView(new ArrayBuffer(8));
  if (size === 4) view.setUint32(0, Number(bits));
  else view.setBigUint64(0, bits);
  const value = size === 4 ? view.getFloat32(0) : view.getFloat64(0);
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf';
  for (let digits = 1; digits < 18; digits++) {
    const text = value.toPrecision(digits);
    if ((size === 4 ? Math.fround(Number(text)) : Number(text)) === value)
      return text
        .replace(/e([-+])(\d)$/, 'e$10$2')
        .replace(/\.?0+(?=e|$)/, (zeros) => (text.includes('.') ? '' : zeros));
  }
  return String(value);
}

export const od = program(gnu(odOptions), async (process, options) => {
  const types = options.given.flatMap(({ key, value }) => (key === 'type' ? [value ?? ''] : (traditional[key] ?? [])));
  const formats: Format[] = [];
  for (const type of types.length === 0 ? ['o2'] : types) {
    const found = formatsOf(type);
    if (typeof found === 'string') return complain(process, found);
    formats.push(...found);
  }
  const radix = options.value('radix') ?? 'o';
  if (!/^[doxn]$/.test(radix))
    return complain(process, `invalid output address radix '${radix}'; it must be one character from [doxn]`);
  const address = (at: number) =>
    radix === 'n' ? '' : at.toString(radix === 'o' ? 8 : radix === 'x' ? 16 : 10).padStart(radix === 'x' ? 6 : 7, '0');
  const skip = readQuantity(options.value('skip') ?? '0', headCount) ?? 0;
  const count = readQuantity(options.value('count') ?? 'x', headCount);
  const block = Math.max(...formats.map(({ size }) => size));
  const width = options.has('width') ? Number(options.value('width') ?? 32) : Math.floor(16 / block) * block;
  const isBig = options.value('endian') === 'big';
  const columnWidth = Math.max(...formats.map((format) => (width / format.size) * (format.width + 1)));
  if (!Number.isInteger(width) || width < 1)
    return complain(process, `invalid -w argument '${options.value('width')}'`);
  const show = (row: Uint8Array, at: number) =>
    formats
      .map((format, i) => {
        const fields = width / format.size;
        const padding = columnWidth - fields * (format.width + 1);
        let text = i === 0 ? address(at) : ' '.repeat(address(0).length);
        // Blanks are spread over the fields, so that formats of other widths stand below each other.
        for (let field = 0; field * format.size < row.length; field++) {
          const before =
            Math.floor((padding * (fields - field)) / fields) - Math.floor((padding * (fields - field - 1)) / fields);
          text += ' '.repeat(before) + format.show(row, field * format.size, isBig).padStart(format.width + 1);
        }
        if (format.text)
          text += `${' '.repeat((fields - Math.ceil(row.length / format.size)) * (format.width + 1))}  >${dotted(row)}<`;
        return `${text}\n`;
      })
      .join('');
  const rows = new Rows(new BufferedWriter(process.stdout), {
    skip,
    length: count,
    width,
    showsAll: options.has('all'),
    show,
  });
  const showString = async (text: string, at: number, terminated: boolean) => {
    if (terminated && at >= skip && text.length >= Number(options.value('strings') ?? 3))
      await process.stdout.write(`${address(at)}${radix === 'n' ? '' : ' '}${text}\n`);
  };
  let opened = false;
  const status = await eachOperand(
    process,
    options.operands,
    (input) => {
      opened = true;
      return options.has('strings')
        ? eachString(input, showString, skip + (count ?? Number.POSITIVE_INFINITY))
        : rows.read(input);
    },
    (error, name) => {
      // A directory can be opened, but not read.
      opened ||= error.code === 'EISDIR';
      return `${name}: ${error.text}`;
    },
  );
  if (opened && !options.has('strings')) await rows.finish((at) => (radix === 'n' ? '' : `${address(at)}\n`));
  return status;
});
