import { entryOf } from '../../../kernel/records';
import { bytesOf } from '../../../machine/bytes';
import { holdingItems } from '../../../shell/memory';
import { base64Encoding } from '../conversions/base-encoding';
import { compareJson, isArray, type Json, jsonText, kindOf, numberText } from './json';

/** An error of the running program, which `try` catches. */
export class JqError extends Error {
  constructor(readonly value: Json) {
    super(typeof value === 'string' ? value : `${jsonText(value)} (not a string)`);
  }
}

export function describe(value: Json): string {
  const text = jsonText(value);
  const shown = text.length > 14 ? `${text.slice(0, 11)}...` : text;
  return `${kindOf(value)} (${shown})`;
}

export function isTruthy(value: Json): boolean {
  return value !== null && value !== false;
}

function bounds(size: number, range: ReadonlyMap<string, Json>): [number, number] {
  const place = (value: Json | undefined, otherwise: number, round: (number: number) => number) => {
    if (value === null || value === undefined) return otherwise;
    if (typeof value !== 'number') throw new JqError('Start and end indices of an array slice must be numbers');
    const at = round(value);
    return Math.min(size, Math.max(0, at < 0 ? at + size : at));
  };
  const from = place(range.get('start'), 0, Math.floor);
  return [from, Math.max(from, place(range.get('end'), size, Math.ceil))];
}

export function part(value: Json, key: Json): Json {
  if (value === null && (key === null || kindOf(key) !== 'array')) return null;
  if (value instanceof Map && typeof key === 'string') return value.get(key) ?? null;
  if (isArray(value) && typeof key === 'number') {
    const at = Math.floor(key);
    return value[at < 0 ? at + value.length : at] ?? null;
  }
  if (key instanceof Map && (isArray(value) || typeof value === 'string')) {
    if (isArray(value)) return value.slice(...bounds(value.length, key));
    const characters = [...value];
    return characters.slice(...bounds(characters.length, key)).join('');
  }
  if (isArray(value) && isArray(key)) return indicesOf(value, key);
  const shown = typeof key === 'string' ? `string "${key}"` : kindOf(key);
  throw new JqError(`Cannot index ${kindOf(value)} with ${shown}`);
}

export function indicesOf(value: Json, wanted: Json): Json {
  if (value === null) return null;
  const found: number[] = [];
  if (typeof value === 'string' && typeof wanted === 'string') {
    for (let at = value.indexOf(wanted); at >= 0 && wanted !== ''; at = value.indexOf(wanted, at + 1)) found.push(at);
    return found;
  }
  if (!isArray(value)) throw new JqError(`Cannot determine indices of ${describe(value)}`);
  const run = isArray(wanted) ? wanted : [wanted];
  for (let at = 0; run.length > 0 && at + run.length <= value.length; at++)
    if (run.every((each, i) => compareJson(each, value[at + i] as Json) === 0)) found.push(at);
  return found;
}

export function getPath(value: Json, path: readonly Json[]): Json {
  return path.reduce<Json>((at, key) => (at === null ? null : part(at, key)), value);
}

export function setPath(value: Json, path: readonly Json[], next: Json): Json {
  const [key, ...rest] = path;
  if (key === undefined) return next;
  const made = setPath(part(value, key), rest, next);
  if (typeof key === 'string') {
    if (value !== null && !(value instanceof Map)) throw new JqError(`Cannot index ${kindOf(value)} with "${key}"`);
    return new Map([...(value ?? []), [key, made]]);
  }
  if (value !== null && !isArray(value))
    throw new JqError(`Cannot update field at ${kindOf(key)} index of ${kindOf(value)}`);
  const items = [...(value ?? [])];
  if (key instanceof Map) {
    if (!isArray(made)) throw new JqError('A slice of an array can only be assigned another array');
    const [from, to] = bounds(items.length, key);
    items.splice(from, to - from, ...made);
    return items;
  }
  if (typeof key !== 'number') throw new JqError(`Cannot index array with ${kindOf(key)}`);
  const at = key < 0 ? key + items.length : key;
  if (at < 0) throw new JqError('Out of bounds negative array index');
  while (items.length < holdingItems(at)) items.push(null);
  items[at] = made;
  return items;
}

export function deletePaths(value: Json, paths: readonly (readonly Json[])[]): Json {
  return [...paths].sort((a, b) => compareJson(b, a)).reduce<Json>(deletePath, value);
}

function deletePath(value: Json, path: readonly Json[]): Json {
  const [key, ...rest] = path;
  if (key === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = part(value, key);
    return inner === null ? value : setPath(value, [key], deletePath(inner, rest));
  }
  if (value instanceof Map && typeof key === 'string') return new Map([...value].filter(([name]) => name !== key));
  if (isArray(value) && typeof key === 'number')
    return value.filter((_, i) => i !== (key < 0 ? key + value.length : key));
  if (isArray(value) && key instanceof Map) {
    const [from, to] = bounds(value.length, key);
    return value.filter((_, i) => i < from || i >= to);
  }
  throw new JqError(`Cannot delete field at ${value instanceof Map ? 'object' : 'array'} index of ${kindOf(value)}`);
}

function merged(a: ReadonlyMap<string, Json>, b: ReadonlyMap<string, Json>): Json {
  const out = new Map(a);
  for (const [key, value] of b) {
    const before = out.get(key);
    out.set(key, before instanceof Map && value instanceof Map ? merged(before, value) : value);
  }
  return out;
}

export function calculate(operator: string, a: Json, b: Json): Json {
  const numbers = typeof a === 'number' && typeof b === 'number';
  const fail = (what: string): never => {
    throw new JqError(`${describe(a)} and ${describe(b)} cannot be ${what}`);
  };
  switch (operator) {
    case '+':
      if (a === null) return b;
      if (b === null) return a;
      if (numbers) return a + b;
      if (typeof a === 'string' && typeof b === 'string') return a + b;
      if (isArray(a) && isArray(b)) return [...a, ...b];
      if (a instanceof Map && b instanceof Map) return new Map([...a, ...b]);
      return fail('added');
    case '-':
      if (numbers) return a - b;
      if (isArray(a) && isArray(b)) return a.filter((item) => !b.some((other) => compareJson(item, other) === 0));
      return fail('subtracted');
    case '*':
      if (numbers) return a * b;
      if (typeof a === 'string' && typeof b === 'number') return b > 0 ? a.repeat(Math.max(1, Math.ceil(b))) : null;
      if (a instanceof Map && b instanceof Map) return merged(a, b);
      return fail('multiplied');
    case '/':
      if (numbers) return b === 0 ? fail('divided because the divisor is zero') : a / b;
      if (typeof a === 'string' && typeof b === 'string') return a === '' ? [] : b === '' ? [...a] : a.split(b);
      return fail('divided');
    case '%':
      if (!numbers) return fail('divided');
      if (Math.trunc(b) === 0) return fail('divided because the divisor is zero');
      return (Math.trunc(a) % Math.abs(Math.trunc(b))) + 0;
    default: {
      const order = compareJson(a, b);
      const holds: Record<string, boolean> = {
        '==': order === 0,
        '!=': order !== 0,
        '<': order < 0,
        '<=': order <= 0,
        '>': order > 0,
        '>=': order >= 0,
      };
      return entryOf(holds, operator) ?? null;
    }
  }
}

const HTML: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', "'": '&#39;', '"': '&quot;' };

/** `@name`: a value as a text for some use. */
export function format(name: string, value: Json): string {
  const text = typeof value === 'string' ? value : jsonText(value);
  const row = (kind: string, cell: (item: Json) => string, between: string) => {
    if (!isArray(value)) throw new JqError(`${describe(value)} cannot be ${kind}-formatted, only array`);
    return value.map(cell).join(between);
  };
  const simple = (item: Json, quote: (text: string) => string, what: string) => {
    if (typeof item === 'string') return quote(item);
    if (isArray(item) || item instanceof Map) throw new JqError(`${describe(item)} ${what}`);
    return item === null ? '' : typeof item === 'number' ? numberText(item) : String(item);
  };
  switch (name) {
    case 'text':
      return text;
    case 'json':
      return jsonText(value);
    case 'csv':
      return row(
        'csv',
        (item) => simple(item, (each) => `"${each.replaceAll('"', '""')}"`, 'is not valid in a csv row'),
        ',',
      );
    case 'tsv':
      return row(
        'tsv',
        (item) =>
          simple(
            item,
            (each) =>
              each.replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n').replaceAll('\r', '\\r'),
            'is not valid in a tsv row',
          ),
        '\t',
      );
    case 'html':
      return text.replace(/[<>&'"]/g, (character) => entryOf(HTML, character) as string);
    case 'uri':
      return encodeURIComponent(text).replace(
        /[!'()*]/g,
        (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
      );
    case 'sh': {
      const quote = (item: Json) => {
        if (isArray(item) || item instanceof Map) throw new JqError(`${describe(item)} can not be escaped for shell`);
        return typeof item === 'string' ? `'${item.replaceAll("'", "'\\''")}'` : jsonText(item);
      };
      return (isArray(value) ? value : [value]).map(quote).join(' ');
    }
    case 'base64':
      return base64Encoding.encode(bytesOf(text));
    case 'base64d': {
      const decoded = base64Encoding.decode(text.padEnd(Math.ceil(text.length / 4) * 4, '='));
      if (text !== '' && decoded.text === '') throw new JqError(`${describe(value)} is not valid base64 data`);
      return decoded.text;
    }
    default:
      throw new JqError(`${name} is not a valid format`);
  }
}
