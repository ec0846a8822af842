import { entryOf } from '../../../kernel/records';
import { exponentNotation, fixedNotation, generalNotation } from '../../../shell/decimal';
import { raise, typeOf } from './classes';
import { Dict, type Runner, Tuple, type Value } from './values';

/** A number with a point, as short as it can be told from others. */
export function floatText(value: number): string {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  if (Object.is(value, -0)) return '-0.0';
  const size = Math.abs(value);
  if (size !== 0 && (size >= 1e16 || size < 1e-4)) {
    return value.toExponential().replace(/e([-+])(\d)$/, 'e$10$2');
  }
  const text = String(value);
  return /[.e]/.test(text) ? text : `${text}.0`;
}

export function quotedText(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const shown = text.replace(/[\\\x00-\x1f\x7f-\xa0'"]/g, (character) => {
    if (character === quote || character === '\\') return `\\${character}`;
    if (character === '"' || character === "'") return character;
    const known = entryOf({ '\n': '\\n', '\r': '\\r', '\t': '\\t' }, character);
    return known ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
  });
  return quote + shown + quote;
}

const SPEC = /^(?:(.)?([<>=^]))?([-+ ])?(#)?(0)?(\d+)?([,_])?(?:\.(\d+))?([a-zA-Z%])?$/su;

const grouped = (digits: string, sign: string) => digits.replace(/\B(?=(\d{3})+$)/g, sign);

function digitsOf(value: bigint | number, type: string, precision: number | undefined): string {
  if (typeof value === 'bigint' && !/[eEfFgG%]/.test(type)) {
    const radix = entryOf({ b: 2, o: 8, x: 16, X: 16 }, type);
    if (type === 'c') return String.fromCodePoint(Number(value));
    const text = value.toString(radix ?? 10);
    return type === 'X' ? text.toUpperCase() : text;
  }
  const number = Number(value);
  if (type === '%') return `${digitsOf(number * 100, 'f', precision)}%`;
  if (/[EFG]/.test(type)) return digitsOf(number, type.toLowerCase(), precision).toUpperCase();
  if (!Number.isFinite(number)) return floatText(number);
  const places = Math.max(0, precision ?? 6);
  if (type === 'f') return fixedNotation(number, places);
  if (type === 'e') return exponentNotation(number, places);
  return type === 'g' || precision !== undefined ? generalNotation(number, places) : floatText(number);
}

/** `format(value, spec)`. */
export async function formatted(texts: Runner, value: Value, spec: string): Promise<string> {
  const own = texts.special(value, '__format__');
  if (own !== undefined) return texts.text(await texts.call(own, [spec]));
  if (spec === '') return texts.text(value);
  const found = SPEC.exec(spec);
  if (!found) return raise('ValueError', 'Invalid format specifier');
  const [, fill, side, sign = '', alternate, zero, width = '0', group, precision, type = ''] = found;
  const isNumber =
    typeof value === 'bigint' || typeof value === 'number' || (typeof value === 'boolean' && type !== '');
  const pad = fill ?? (zero ? '0' : ' ');
  const put = (text: string, where: string) => {
    const padding = Number(width) - [...text].length;
    if (padding <= 0) return text;
    if (where === '^') return pad.repeat(Math.floor(padding / 2)) + text + pad.repeat(Math.ceil(padding / 2));
    return where === '<' ? text + pad.repeat(padding) : pad.repeat(padding) + text;
  };
  if (!isNumber) {
    const name = typeOf(value).name;
    if (typeof value !== 'string' && typeof value !== 'boolean') {
      raise('TypeError', `unsupported format string passed to ${name}.__format__`);
    }
    if (type !== '' && type !== 's') raise('ValueError', `Unknown format code '${type}' for object of type '${name}'`);
    const text = await texts.text(value);
    return put(precision === undefined ? text : [...text].slice(0, Number(precision)).join(''), side ?? '<');
  }
  if (type === 's') raise('ValueError', `Unknown format code 's' for object of type '${typeOf(value).name}'`);
  if (typeof value === 'number' && /[bcdoxX]/.test(type)) {
    raise('ValueError', `Unknown format code '${type}' for object of type 'float'`);
  }
  const number = typeof value === 'boolean' ? BigInt(value) : value;
  let text = digitsOf(number, type, precision === undefined ? undefined : Number(precision));
  const isNegative = text.startsWith('-');
  if (isNegative) text = text.slice(1);
  if (group) text = text.replace(/^\d+/, (digits) => grouped(digits, group));
  const head = (isNegative ? '-' : sign === '-' ? '' : sign) + (alternate && /[boxX]/.test(type) ? `0${type}` : '');
  if (side === '=' || (side === undefined && zero)) return head + text.padStart(Number(width) - head.length, pad);
  return put(head + text, side ?? '>');
}

/** `text % values`. */
export async function percent(texts: Runner, template: string, value: Value): Promise<string> {
  const values = value instanceof Tuple && !value.type ? [...value.items] : [value];
  const isNamed = value instanceof Dict;
  let [out, last, taken] = ['', 0, 0];
  const take = (): Value => {
    if (taken >= values.length) raise('TypeError', 'not enough arguments for format string');
    return values[taken++] as Value;
  };
  for (const match of template.matchAll(/%(?:\(([^)]*)\))?([-+ 0#]*)(\*|\d+)?(?:\.(\*|\d+))?[hlL]?(.)?/gs)) {
    const [whole, name, flags = '', width, precision, type = ''] = match;
    out += template.slice(last, match.index);
    last = match.index + whole.length;
    if (type === '%') {
      out += '%';
      continue;
    }
    if (type === '') raise('ValueError', 'incomplete format');
    const cells = width === '*' ? Number(take()) : Number(width ?? 0);
    const places = precision === '*' ? Number(take()) : precision === undefined ? undefined : Number(precision);
    const item = name === undefined ? take() : await texts.item(value, name);
    let text: string;
    if (/[sra]/.test(type)) {
      text = type === 's' ? await texts.text(item) : await texts.repr(item);
      if (places !== undefined) text = text.slice(0, places);
    } else if (type === 'c') text = typeof item === 'string' ? item : String.fromCodePoint(Number(item));
    else if (!/[diuoxXeEfFgG]/.test(type)) {
      const code = type.charCodeAt(0).toString(16);
      raise('ValueError', `unsupported format character '${type}' (0x${code}) at index ${last - 1}`);
      text = '';
    } else {
      if (typeof item !== 'bigint' && typeof item !== 'number' && typeof item !== 'boolean') {
        const wanted = /[diu]/.test(type) ? `%${type} format: a number is required` : 'must be real number';
        raise('TypeError', `${wanted}, not ${typeOf(item).name}`);
      }
      const isWhole = /[diuoxX]/.test(type);
      const number = isWhole ? BigInt(Math.trunc(Number(item))) : Number(item);
      text = digitsOf(isWhole && typeof item === 'bigint' ? item : number, /[diu]/.test(type) ? 'd' : type, places);
      const sign = text.startsWith('-') ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
      text = text.replace(/^-/, '');
      if (flags.includes('#') && /[oxX]/.test(type)) text = `0${type}${text}`;
      if (flags.includes('0') && !flags.includes('-')) text = text.padStart(cells - sign.length, '0');
      text = sign + text;
    }
    out += flags.includes('-') ? text.padEnd(cells) : text.padStart(cells);
  }
  if (!isNamed && taken < values.length) raise('TypeError', 'not all arguments converted during string formatting');
  return out + template.slice(last);
}

/** `template.format(…)`. */
export async function braces(
  texts: Runner,
  template: string,
  args: readonly Value[],
  named: ReadonlyMap<string, Value>,
): Promise<string> {
  let [out, next] = ['', 0];
  const wantedAt = async (path: string): Promise<Value> => {
    const [, head = '', rest = ''] = /^([^.[]*)(.*)$/s.exec(path) ?? [];
    let value: Value | undefined;
    if (head === '' || /^\d+$/.test(head)) {
      const at = head === '' ? next++ : Number(head);
      value = args[at];
      if (value === undefined) raise('IndexError', `Replacement index ${at} out of range for positional args tuple`);
    } else {
      value = named.get(head);
      if (value === undefined) raise('KeyError', head);
    }
    for (const [, name, index] of rest.matchAll(/\.([^.[]+)|\[([^\]]*)\]/g)) {
      value =
        name !== undefined
          ? await texts.attribute(value as Value, name)
          : await texts.item(value as Value, /^\d+$/.test(index ?? '') ? BigInt(index as string) : (index as string));
    }
    return value as Value;
  };
  for (let at = 0; at < template.length; at++) {
    const two = template.slice(at, at + 2);
    if (two === '{{' || two === '}}') {
      out += two.charAt(0);
      at++;
    } else if (template[at] === '}') raise('ValueError', "Single '}' encountered in format string");
    else if (template[at] !== '{') out += template[at];
    else {
      let [end, depth] = [at + 1, 1];
      for (; end < template.length; end++) {
        if (template[end] === '{') depth++;
        else if (template[end] === '}' && --depth === 0) break;
      }
      if (depth > 0) raise('ValueError', "Single '{' encountered in format string");
      const [, path = '', conversion, spec = ''] =
        /^([^!:]*)(?:!([rsa]))?(?::(.*))?$/s.exec(template.slice(at + 1, end)) ?? [];
      const value = await wantedAt(path);
      const shown = conversion === 'r' ? await texts.repr(value) : conversion ? await texts.text(value) : value;
      const inner = spec.includes('{') ? await braces(texts, spec, args.slice(next), named) : spec;
      out += await formatted(texts, shown, inner);
      at = end;
    }
  }
  return out;
}
