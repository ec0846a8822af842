import { bytesOf, textOf } from '../../../machine/bytes';
import { raise, typeOf } from './classes';
import { braces } from './format';
import {
  Bytes,
  type Class,
  Dict,
  first,
  hashed,
  type Iterator,
  List,
  type Named,
  Native,
  PySet,
  type Runner,
  Tuple,
  type Value,
} from './values';

type Call = (self: Value, args: readonly Value[], named: Named) => Value | Promise<Value>;
type Table = Readonly<Record<string, Call>>;

const whole = (value: Value | undefined, otherwise: number): number =>
  value === undefined || value === null ? otherwise : Number(value);

const wanted = (value: Value | undefined): string =>
  typeof value === 'string'
    ? value
    : value instanceof Bytes
      ? value.text
      : raise('TypeError', `must be str, not ${typeOf(value ?? null).name}`);

/** Where a part of a text begins between two places, or -1. */
function found(text: string, [part, from, to]: readonly Value[], last = false): number {
  const start = whole(from, 0) < 0 ? Math.max(0, text.length + whole(from, 0)) : whole(from, 0);
  const end = whole(to, text.length) < 0 ? text.length + whole(to, 0) : whole(to, text.length);
  const within = text.slice(0, end);
  const at = last ? within.lastIndexOf(wanted(part)) : within.indexOf(wanted(part), start);
  return at < start ? -1 : at;
}

function split(text: string, separator: Value | undefined, most: number, fromEnd: boolean): string[] {
  if (separator === null || separator === undefined) {
    const words = text
      .trim()
      .split(/\s+/)
      .filter((word) => word !== '');
    if (most < 0 || words.length <= most + 1) return words;
    const pattern = fromEnd ? /\s*(\S+)\s*$/ : /^\s*(\S+)\s*/;
    const out: string[] = [];
    let rest = text;
    for (let i = 0; i < most; i++) {
      const match = pattern.exec(rest) as RegExpExecArray;
      out.push(match[1] as string);
      rest = fromEnd ? rest.slice(0, match.index) : rest.slice(match[0].length);
    }
    return fromEnd ? [rest.trimStart(), ...out.reverse()] : [...out, rest.trimStart()];
  }
  const mark = wanted(separator);
  if (mark === '') raise('ValueError', 'empty separator');
  const parts = text.split(mark);
  if (most < 0 || parts.length <= most + 1) return parts;
  return fromEnd
    ? [parts.slice(0, parts.length - most).join(mark), ...parts.slice(parts.length - most)]
    : [...parts.slice(0, most), parts.slice(most).join(mark)];
}

function stripped(text: string, set: Value | undefined, sides: string): string {
  const characters = set === undefined || set === null ? null : new Set(wanted(set));
  const goes = (character: string | undefined) =>
    character !== undefined && (characters ? characters.has(character) : /\s/.test(character));
  let [from, to] = [0, text.length];
  if (sides.includes('l')) while (from < to && goes(text[from])) from++;
  if (sides.includes('r')) while (to > from && goes(text[to - 1])) to--;
  return text.slice(from, to);
}

const startsAny = (text: string, part: Value | undefined, test: (text: string, part: string) => boolean) =>
  (part instanceof Tuple ? part.items : [part]).some((each) => test(text, wanted(each)));

const given = (args: readonly Value[], named: Named, at: number, name: string): Value | undefined =>
  args[at] ?? named.get(name);

/** What texts and bytes have in common; `as` makes the result one of them. */
function textTable(objects: Runner, as: (text: string) => Value): Table {
  const own = (self: Value) => (self instanceof Bytes ? self.text : (self as string));
  const is = (pattern: RegExp) => (self: Value) => pattern.test(own(self));
  const map =
    (change: (text: string, ...args: Value[]) => string): Call =>
    (self, args) =>
      as(change(own(self), ...args));
  const list = (parts: readonly string[]) => new List(parts.map(as));
  const at = (text: string, args: readonly Value[], last: boolean) => {
    const place = found(text, args, last);
    return place < 0 ? raise('ValueError', 'substring not found') : BigInt(place);
  };
  const title = (text: string) =>
    text.toLowerCase().replace(/\p{L}+/gu, (word) => word.charAt(0).toUpperCase() + word.slice(1));
  return {
    upper: map((text) => text.toUpperCase()),
    lower: map((text) => text.toLowerCase()),
    casefold: map((text) => text.toLowerCase()),
    title: map(title),
    capitalize: map((text) => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase()),
    swapcase: map((text) =>
      [...text].map((each) => (each === each.toUpperCase() ? each.toLowerCase() : each.toUpperCase())).join(''),
    ),
    strip: map((text, set) => stripped(text, set, 'lr')),
    lstrip: map((text, set) => stripped(text, set, 'l')),
    rstrip: map((text, set) => stripped(text, set, 'r')),
    removeprefix: map((text, part) => (text.startsWith(wanted(part)) ? text.slice(wanted(part).length) : text)),
    removesuffix: map((text, part) =>
      wanted(part) !== '' && text.endsWith(wanted(part)) ? text.slice(0, -wanted(part).length) : text,
    ),
    zfill: map((text, width) => {
      const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(text) ?? [];
      return sign + digits.padStart(Number(width) - sign.length, '0');
    }),
    ljust: map((text, width, fill) => text.padEnd(Number(width), fill === undefined ? ' ' : wanted(fill))),
    rjust: map((text, width, fill) => text.padStart(Number(width), fill === undefined ? ' ' : wanted(fill))),
    center: map((text, width, fill) => {
      const padding = Math.max(0, Number(width) - text.length);
      const left = Math.floor(padding / 2) + (padding & Number(width) & 1);
      const sign = fill === undefined ? ' ' : wanted(fill);
      return sign.repeat(left) + text + sign.repeat(padding - left);
    }),
    expandtabs: map((text) => text.replaceAll('\t', '        ')),
    replace: map((text, old, put, most) => {
      const parts = split(text, old, most === undefined ? -1 : Number(most), false);
      return parts.join(wanted(put));
    }),
    split: (self, args, named) =>
      list(split(own(self), given(args, named, 0, 'sep'), whole(given(args, named, 1, 'maxsplit'), -1), false)),
    rsplit: (self, args, named) =>
      list(split(own(self), given(args, named, 0, 'sep'), whole(given(args, named, 1, 'maxsplit'), -1), true)),
    splitlines: (self, args, named) => {
      const lines = own(self).match(/[^\n]*\n|[^\n]+$/g) ?? [];
      return list(given(args, named, 0, 'keepends') ? lines : lines.map((line) => line.replace(/\r?\n$/, '')));
    },
    partition: (self, [mark]) => {
      const place = own(self).indexOf(wanted(mark));
      const parts =
        place < 0
          ? [own(self), '', '']
          : [own(self).slice(0, place), wanted(mark), own(self).slice(place + wanted(mark).length)];
      return new Tuple(parts.map(as));
    },
    rpartition: (self, [mark]) => {
      const place = own(self).lastIndexOf(wanted(mark));
      const parts =
        place < 0
          ? ['', '', own(self)]
          : [own(self).slice(0, place), wanted(mark), own(self).slice(place + wanted(mark).length)];
      return new Tuple(parts.map(as));
    },
    join: async (self, [items = null]) => {
      const parts: string[] = [];
      for (const [place, item] of (await objects.list(items)).entries()) {
        if (typeof item !== 'string' && !(item instanceof Bytes)) {
          raise('TypeError', `sequence item ${place}: expected str instance, ${typeOf(item).name} found`);
        }
        parts.push(item instanceof Bytes ? item.text : (item as string));
      }
      return as(parts.join(own(self)));
    },
    startswith: (self, [part]) => startsAny(own(self), part, (text, each) => text.startsWith(each)),
    endswith: (self, [part]) => startsAny(own(self), part, (text, each) => text.endsWith(each)),
    find: (self, args) => BigInt(found(own(self), args)),
    rfind: (self, args) => BigInt(found(own(self), args, true)),
    index: (self, args) => at(own(self), args, false),
    rindex: (self, args) => at(own(self), args, true),
    count: (self, [part]) => BigInt(own(self).split(wanted(part)).length - 1),
    isdigit: is(/^\d+$/),
    isdecimal: is(/^\d+$/),
    isnumeric: is(/^\p{N}+$/u),
    isalpha: is(/^\p{L}+$/u),
    isalnum: is(/^[\p{L}\p{N}]+$/u),
    isspace: is(/^\s+$/),
    isupper: (self) => /\p{L}/u.test(own(self)) && own(self) === own(self).toUpperCase(),
    islower: (self) => /\p{L}/u.test(own(self)) && own(self) === own(self).toLowerCase(),
    istitle: (self) => own(self) !== '' && own(self) === title(own(self)),
    isidentifier: is(/^[\p{L}_][\p{L}\p{N}_]*$/u),
  };
}

function strTable(objects: Runner): Table {
  return {
    ...textTable(objects, (text) => text),
    format: (self, args, named) => braces(objects, self as string, args, named),
    format_map: (self, [values]) =>
      braces(
        objects,
        self as string,
        [],
        new Map([...(values as Dict).entries.values()].map(([key, value]) => [String(key), value])),
      ),
    encode: (self, [encoding = 'utf-8']) => {
      const bytes = bytesOf(self as string);
      if (/ascii/.test(String(encoding)) && bytes.some((byte) => byte > 127)) {
        const place = (self as string).search(/[^\x00-\x7f]/);
        const code = (self as string).charCodeAt(place).toString(16);
        raise(
          'UnicodeEncodeError',
          `'ascii' codec can't encode character '\\u${code.padStart(4, '0')}' in position ${place}: ordinal not in range(128)`,
        );
      }
      return new Bytes(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    },
    translate: (self, [table]) =>
      [...(self as string)]
        .map((character) => {
          const put = (table as Dict).get(BigInt(character.codePointAt(0) as number));
          return put === undefined
            ? character
            : put === null
              ? ''
              : typeof put === 'bigint'
                ? String.fromCodePoint(Number(put))
                : String(put);
        })
        .join(''),
  };
}

function bytesTable(objects: Runner): Table {
  return {
    ...textTable(objects, (text) => new Bytes(text)),
    decode: (self) => textOf(Uint8Array.from((self as Bytes).text, (byte) => byte.charCodeAt(0))),
    hex: (self) => [...(self as Bytes).text].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join(''),
  };
}

/** Sorts by keys that are made first; equal ones keep their order. */
export async function sorted(objects: Runner, items: readonly Value[], named: Named): Promise<Value[]> {
  const key = named.get('key') ?? null;
  const pairs: { item: Value; key: Value }[] = [];
  for (const item of items) pairs.push({ item, key: key === null ? item : await objects.call(key, [item]) });
  const reverse = await objects.isTrue(named.get('reverse') ?? false);
  const merge = async (list: typeof pairs): Promise<typeof pairs> => {
    if (list.length < 2) return list;
    const middle = list.length >> 1;
    const [left, right] = [await merge(list.slice(0, middle)), await merge(list.slice(middle))];
    const out: typeof pairs = [];
    let [i, j] = [0, 0];
    while (i < left.length && j < right.length) {
      const [a, b] = [left[i] as (typeof pairs)[number], right[j] as (typeof pairs)[number]];
      const takesRight = reverse ? await objects.compare('<', a.key, b.key) : await objects.compare('<', b.key, a.key);
      out.push(takesRight ? b : a);
      if (takesRight) j++;
      else i++;
    }
    return [...out, ...left.slice(i), ...right.slice(j)];
  };
  return (await merge(pairs)).map(({ item }) => item);
}

function listTable(objects: Runner): Table {
  const items = (self: Value) => (self as List | Tuple).items as Value[];
  const indexOf = async (self: Value, item: Value | undefined) => {
    for (const [at, each] of items(self).entries()) if (await objects.isEqual(each, item ?? null)) return at;
    return -1;
  };
  return {
    append: (self, [item = null]) => {
      items(self).push(item);
      return null;
    },
    extend: async (self, [more = null]) => {
      for (const item of await objects.list(more)) items(self).push(item);
      return null;
    },
    insert: (self, [at, item = null]) => {
      items(self).splice(Number(at), 0, item);
      return null;
    },
    pop: (self, [at = -1n]) => {
      if (items(self).length === 0) raise('IndexError', 'pop from empty list');
      const place = Number(at) < 0 ? items(self).length + Number(at) : Number(at);
      if (place < 0 || place >= items(self).length) raise('IndexError', 'pop index out of range');
      return items(self).splice(place, 1)[0] as Value;
    },
    remove: async (self, [item]) => {
      const at = await indexOf(self, item);
      if (at < 0) raise('ValueError', 'list.remove(x): x not in list');
      items(self).splice(at, 1);
      return null;
    },
    clear: (self) => {
      (self as List).items = [];
      return null;
    },
    copy: (self) => new List([...items(self)]),
    reverse: (self) => {
      items(self).reverse();
      return null;
    },
    sort: async (self, _, named) => {
      (self as List).items = await sorted(objects, items(self), named);
      return null;
    },
    index: async (self, [item]) => {
      const at = await indexOf(self, item);
      if (at >= 0) return BigInt(at);
      return raise(
        'ValueError',
        self instanceof Tuple ? 'tuple.index(x): x not in tuple' : `${await objects.repr(item ?? null)} is not in list`,
      );
    },
    count: async (self, [item = null]) => {
      let count = 0n;
      for (const each of items(self)) if (await objects.isEqual(each, item)) count++;
      return count;
    },
  };
}

const SECOND = new Native('itemgetter', ([pair]) => (pair as Tuple).items[1] as Value);

function dictTable(objects: Runner): Table {
  const pairs = (self: Value) => [...(self as Dict).entries.values()];
  const fill = async (self: Dict, source: Value | undefined, named: Named) => {
    if (source instanceof Dict) for (const [key, value] of source.entries.values()) self.set(key, value);
    else if (source !== undefined && source !== null) {
      for (const pair of await objects.list(source)) {
        const [key = null, value = null] = await objects.list(pair);
        self.set(key, value);
      }
    }
    for (const [key, value] of named) self.set(key, value);
    return null;
  };
  return {
    keys: (self) => new List(pairs(self).map(([key]) => key)),
    values: (self) => new List(pairs(self).map(([, value]) => value)),
    items: (self) => new List(pairs(self).map((pair) => new Tuple([...pair]))),
    get: (self, [key = null, otherwise = null]) => first((self as Dict).get(key), otherwise) as Value,
    setdefault: (self, [key = null, value = null]) => {
      const there = (self as Dict).get(key);
      if (there === undefined) (self as Dict).set(key, value);
      return there === undefined ? value : there;
    },
    pop: (self, [key = null, otherwise]) => {
      const there = (self as Dict).get(key);
      if (there === undefined && otherwise === undefined) raise('KeyError', key);
      (self as Dict).delete(key);
      return first(there, otherwise) as Value;
    },
    popitem: (self) => {
      const last = pairs(self).at(-1);
      if (!last) return raise('KeyError', 'popitem(): dictionary is empty');
      (self as Dict).delete(last[0]);
      return new Tuple([...last]);
    },
    update: (self, [source], named) => fill(self as Dict, source, named),
    clear: (self) => {
      (self as Dict).entries.clear();
      return null;
    },
    copy: (self) => {
      const copy = new Dict(pairs(self));
      copy.factory = (self as Dict).factory;
      copy.type = (self as Dict).type;
      return copy;
    },
    fromkeys: async (_, [keys = null, value = null]) =>
      new Dict((await objects.list(keys)).map((key) => [key, value] as const)),
    most_common: async (self, [count]) => {
      const all = await sorted(
        objects,
        pairs(self).map((pair) => new Tuple([...pair])),
        new Map<string, Value>([
          ['reverse', true],
          ['key', SECOND],
        ]),
      );
      return new List(all.slice(0, whole(count, all.length)));
    },
    elements: (self) =>
      new List(pairs(self).flatMap(([key, count]) => Array.from({ length: Number(count) }, () => key))),
  };
}

function setTable(objects: Runner): Table {
  const own = (self: Value) => self as PySet;
  const operator =
    (sign: string): Call =>
    async (self, others) => {
      let out: Value = self;
      for (const other of others) out = await objects.operate(sign, out, new PySet(await objects.list(other)));
      return out;
    };
  return {
    add: (self, [item = null]) => {
      own(self).add(item);
      return null;
    },
    discard: (self, [item = null]) => {
      own(self).entries.delete(hashed(item));
      return null;
    },
    remove: (self, [item = null]) => {
      if (!own(self).entries.delete(hashed(item))) raise('KeyError', item);
      return null;
    },
    pop: (self) => {
      const [first] = own(self).entries;
      if (!first) return raise('KeyError', 'pop from an empty set');
      own(self).entries.delete(first[0]);
      return first[1];
    },
    update: async (self, others) => {
      for (const other of others) for (const item of await objects.list(other)) own(self).add(item);
      return null;
    },
    clear: (self) => {
      own(self).entries.clear();
      return null;
    },
    copy: (self) => new PySet(own(self).entries.values()),
    union: operator('|'),
    intersection: operator('&'),
    difference: operator('-'),
    symmetric_difference: operator('^'),
    issubset: async (self, [other = null]) => objects.compare('<=', self, new PySet(await objects.list(other))),
    issuperset: async (self, [other = null]) => objects.compare('>=', self, new PySet(await objects.list(other))),
    isdisjoint: async (self, [other = null]) =>
      (await objects.list(other)).every((item) => !own(self).entries.has(hashed(item))),
  };
}

const tables = new WeakMap<Runner, Map<string, Table>>();

/** The methods of a type that is built in. */
export function methodsOf(objects: Runner, type: Class): Table | undefined {
  let known = tables.get(objects);
  if (!known) {
    const list = listTable(objects);
    known = new Map<string, Table>([
      ['str', strTable(objects)],
      ['bytes', bytesTable(objects)],
      ['list', list],
      ['tuple', { index: list.index as Call, count: list.count as Call }],
      ['dict', dictTable(objects)],
      ['defaultdict', dictTable(objects)],
      ['Counter', dictTable(objects)],
      ['OrderedDict', dictTable(objects)],
      ['set', setTable(objects)],
      ['frozenset', setTable(objects)],
      ['int', { bit_length: (self) => BigInt((self as bigint).toString(2).replace('-', '').length) }],
      ['float', { is_integer: (self) => Number.isInteger(self) }],
      [
        'generator',
        {
          send: async (self, [value = null]) => {
            const item = await (self as Iterator).next(value);
            return item === undefined ? raise('StopIteration') : item;
          },
          close: () => null,
        },
      ],
    ]);
    tables.set(objects, known);
  }
  for (const each of type.order) {
    const table = known.get(each.name);
    if (table) return table;
  }
  return undefined;
}
