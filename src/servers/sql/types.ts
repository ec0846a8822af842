import { tidied } from './decimals';
import { type FaultDetails, fault } from './errors';
import type { Value } from './sqlite';
import { type Cursor, type Dialect, quoted } from './tokens';

export interface Type {
  /** As its server shows it. */
  readonly name: string;
  readonly kind: 'integer' | 'decimal' | 'float' | 'text' | 'boolean' | 'date' | 'datetime';
  /** Bits of an integer, digits of a decimal, characters of a text. */
  readonly size?: number | undefined;
  readonly scale?: number | undefined;
  readonly choices?: readonly string[];
}

/** The spellings of a type, first the one that is shown; its kind; its bits; MySQL's width for it. */
type Known = readonly [spellings: string, kind: Type['kind'], bits?: number, width?: number];

const texts = (names: string) => names.split(' ').map((name): Known => [name, 'text']);
const TYPES: Readonly<Record<Dialect, readonly Known[]>> = {
  mysql: [
    ['TINYINT', 'integer', 8, 4],
    ['TINYINT|BOOL|BOOLEAN', 'integer', 8, 1],
    ['SMALLINT', 'integer', 16, 6],
    ['MEDIUMINT', 'integer', 24, 9],
    ['INT|INTEGER', 'integer', 32, 11],
    ['BIGINT|SERIAL|SIGNED|UNSIGNED', 'integer', 64, 20],
    ['YEAR', 'integer', 16, 4],
    ['DECIMAL|NUMERIC', 'decimal'],
    ['FLOAT', 'float'],
    ['DOUBLE|REAL', 'float'],
    ['DATE', 'date'],
    ['DATETIME', 'datetime'],
    ['TIMESTAMP', 'datetime'],
    ...texts('VARCHAR CHAR TEXT TINYTEXT MEDIUMTEXT LONGTEXT|JSON BLOB MEDIUMBLOB LONGBLOB VARBINARY TIME'),
  ],
  postgres: [
    ['SMALLINT|INT2|SMALLSERIAL', 'integer', 16],
    ['INTEGER|INT|INT4|SERIAL', 'integer', 32],
    ['BIGINT|INT8|BIGSERIAL', 'integer', 64],
    ['NUMERIC|DECIMAL', 'decimal'],
    ['REAL|FLOAT4', 'float'],
    ['DOUBLE PRECISION|FLOAT|FLOAT8', 'float'],
    ['BOOLEAN|BOOL', 'boolean'],
    ['DATE', 'date'],
    ['TIMESTAMP WITH TIME ZONE|TIMESTAMPTZ', 'datetime'],
    ['TIMESTAMP WITHOUT TIME ZONE|TIMESTAMP', 'datetime'],
    ['CHARACTER VARYING|VARCHAR', 'text'],
    ...texts('CHARACTER|CHAR TEXT NAME JSON JSONB UUID INET TIME'),
  ],
};

export const isNumeric = ({ kind }: Type) => kind === 'integer' || kind === 'decimal' || kind === 'float';

export function readType(cursor: Cursor, dialect: Dialect): Type {
  if (dialect === 'mysql' && cursor.take('ENUM')) {
    const choices = cursor.group((item) => item.next('string').text);
    return { name: `enum(${choices.map((choice) => quoted(choice))})`, kind: 'text', choices };
  }
  const at = cursor.token?.at;
  const [spellings, kind, bits, width] =
    TYPES[dialect].find(([each]) => cursor.take(each)) ?? fault('no-type', cursor.name(), { at });
  const usual = dialect === 'mysql' && kind === 'decimal' ? [10, 0] : width ? [width] : [];
  const sizes = cursor.sees('(') ? cursor.group((item) => Number(item.next('number').text)) : usual;
  if ((spellings === 'VARCHAR' && sizes.length === 0) || (sizes[1] ?? 0) > 38) cursor.fail();
  const name = `${spellings.split('|')[0]}${sizes.length > 0 ? `(${sizes})` : ''}${cursor.take('UNSIGNED') ? ' unsigned' : ''}`;
  const scale = kind === 'decimal' && sizes.length > 0 ? (sizes[1] ?? 0) : undefined;
  return { name: name.toLowerCase(), kind, size: bits ?? sizes[0], scale };
}

const NUMBER = /^\s*[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?\s*$/i;
const MOMENT = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[ T](\d\d?):(\d\d?)(?::(\d\d?)(\.\d+)?)?([-+]\d\d(?::\d\d)?)?)?$/;

/** The most decimal places that `toFixed` prints, and that PostgreSQL lets a column declare. */
const PLACES_MAX = 100;
const SCALE_MAX = 1000;

/** Halves go away from zero, also those that a double has a hair too small. */
const rounded = (value: number, scale = 0) =>
  (Math.sign(value) * Math.round(Number((Math.abs(value) * 10 ** scale).toPrecision(15)))) / 10 ** scale;

function moment(text: string, { kind, name }: Type): string | undefined {
  const match = MOMENT.exec(text);
  if (!match) return undefined;
  const parts = match.slice(1, 7).map((part = '') => part.padStart(2, '0'));
  const [day, time] = [parts.slice(0, 3).join('-'), parts.slice(3).join(':')];
  if (day !== '0000-00-00' && !new Date(`${day}T${time}Z`).toJSON()?.startsWith(day)) return undefined;
  if (kind === 'date') return day;
  return `${day} ${time}${name.includes('zone') ? (match[7] ?? '') : ''}${name.includes('with ') ? (match[8] ?? '+00') : ''}`;
}

/** A value as a column of this type keeps it. SQLite would keep anything anywhere. */
export function converted(value: Value, type: Type, column = '', where: FaultDetails = {}): Value {
  if (value === null) return null;
  const text = String(typeof value === 'number' && type.kind === 'text' ? tidied(value) : value);
  const wrong = (kind: 'bad-value' | 'out-of-range' | 'too-long') =>
    fault(kind, column, { ...where, type: type.name, values: [text] });
  const { kind, size = Number.POSITIVE_INFINITY, scale, choices } = type;
  if (choices) return choices.find((choice) => choice.toLowerCase() === text.toLowerCase()) ?? wrong('bad-value');
  if (kind === 'text') return text.length > size && [...text].length > size ? wrong('too-long') : text;
  if (kind === 'boolean')
    return /^(1|t|true|y|yes|on)$/i.test(text) ? 1 : /^(0|f|false|n|no|off)$/i.test(text) ? 0 : wrong('bad-value');
  if (!isNumeric(type)) return moment(text, type) ?? wrong('bad-value');
  if (!NUMBER.test(text)) wrong('bad-value');
  const number =
    kind === 'integer' || scale !== undefined ? rounded(Number(text), Math.min(scale ?? 0, PLACES_MAX)) : Number(text);
  if (!Number.isFinite(number) || (scale !== undefined && Math.abs(number) >= 10 ** (size - scale)))
    wrong('out-of-range');
  if (kind !== 'integer') return number;
  const whole = BigInt(/^-?\d+$/.test(text) ? text : number);
  const kept = type.name.endsWith('unsigned') ? BigInt.asUintN(Math.min(size, 63), whole) : BigInt.asIntN(size, whole);
  return kept === whole ? whole : wrong('out-of-range');
}

/** A value as a client gets it. */
export function shown(value: Value, type?: Pick<Type, 'kind' | 'scale'>): string | null {
  if (value === null || typeof value === 'string') return value;
  if (type?.kind === 'boolean') return value ? 't' : 'f';
  if (type?.scale !== undefined) {
    const places = Math.min(type.scale, PLACES_MAX);
    return rounded(Number(value), places).toFixed(places) + '0'.repeat(Math.min(type.scale, SCALE_MAX) - places);
  }
  return String(typeof value === 'number' ? tidied(value) : value);
}
