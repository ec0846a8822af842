/** Built-in functions that turn an array or object into another value. */
import { holdingItems } from '../../../shell/memory';
import { children, type Native } from './evaluate';
import { compareJson, isArray, type Json, jsonText } from './json';
import { arrayOf, computing, type Filter, need, plain, producing } from './native';
import { calculate, describe, format, indicesOf, isTruthy, JqError, part } from './values';
import { bearable, collected } from './weight';

const elementsOf = (value: Json): Json[] => [...children({ value, path: null })].map((item) => item.value);

function* mapped(values: Iterable<Json>, use: (value: Json) => Iterable<Json>): Iterable<Json> {
  for (const value of values) yield* use(value);
}

/** Elements with equal keys together, in the order of the keys. */
function groupsOf(value: Json, by: Filter): Json[][] {
  const ranked = arrayOf(value, 'cannot be sorted, as it is not an array')
    .map((element) => ({ element, key: collected(by.values(element)) }))
    .sort((a, b) => compareJson(a.key, b.key));
  const groups: Json[][] = [];
  for (const [i, { element, key }] of ranked.entries()) {
    if (compareJson(ranked[i - 1]?.key ?? null, key) !== 0) groups.push([]);
    groups.at(-1)?.push(element);
  }
  return groups;
}

/** `name` and `name_by(key)`. */
function ordering(name: string, use: (groups: Json[][]) => Json) {
  const native = computing((value, by) => use(groupsOf(value, by)));
  return { [`${name}/0`]: native, [`${name}_by/1`]: native };
}

function toEntries(value: Json): Json[] {
  if (!isArray(value) && !(value instanceof Map)) throw new JqError(`${describe(value)} has no keys`);
  return [...value.entries()].map(([key, inner]) => new Map<string, Json>().set('key', key).set('value', inner));
}

function fromEntries(entries: readonly Json[]): Json {
  return new Map(
    entries.map((entry): [string, Json] => {
      const field = (...names: string[]) =>
        names.map((name) => part(entry, name)).find((each) => each !== null) ?? null;
      const key = field('key', 'Key', 'name', 'Name');
      if (typeof key !== 'string') throw new JqError(`Cannot use ${describe(key)} as object key`);
      return [key, field('value', 'Value')];
    }),
  );
}

/** Each element replaced by the first result for it, or dropped if there is none. */
function withValues(value: Json, use: (element: Json) => Iterable<Json>): Json {
  const kept = [...children({ value, path: [] })].flatMap(({ value: element, path }): [string, Json][] => {
    const [result] = use(element);
    return result === undefined ? [] : [[String(path?.[0]), result]];
  });
  return isArray(value) ? kept.map(([, result]) => result) : new Map(kept);
}

function walked(value: Json, filter: Filter): Iterable<Json> {
  const below = (element: Json) => walked(element, filter);
  if (isArray(value)) return filter.values(collected(mapped(value, below)));
  return filter.values(value instanceof Map ? withValues(value, below) : value);
}

function flattened(value: Json, depth: number): Json[] {
  if (depth < 0) throw new JqError('flatten depth must not be negative');
  return elementsOf(value).flatMap((each) => (isArray(each) && depth >= 1 ? flattened(each, depth - 1) : [each]));
}

function joined(value: Json, separator: Json): Json {
  return elementsOf(value).reduce<Json>((text, element, i) => {
    const piece = typeof element === 'number' || typeof element === 'boolean' ? jsonText(element) : element;
    return calculate('+', i === 0 ? text : calculate('+', text, separator), piece);
  }, '');
}

/** Every way to take one element from each row, like the readings of an odometer. */
function* choices(rows: readonly Json[]): Iterable<Json> {
  const wheels = rows.map(elementsOf);
  const positions = wheels.map(() => 0);
  if (wheels.some((wheel) => wheel.length === 0)) return;
  for (;;) {
    yield wheels.map((wheel, i) => wheel[positions[i] as number] as Json);
    const turning = wheels.findLastIndex((wheel, i) => positions[i] !== wheel.length - 1);
    if (turning < 0) return;
    positions.fill(0, turning + 1)[turning] = (positions[turning] as number) + 1;
  }
}

function indexed(rows: Iterable<Json>, by: Filter): Json {
  return new Map(
    collected(rows).flatMap((row) => [...by.values(row)].map((key) => [format('text', key), row] as const)),
  );
}

function somewhere(values: Iterable<Json>, holds: (value: Json) => boolean): boolean {
  for (const value of values) if (holds(value)) return true;
  return false;
}

/** `any` and `all`: the answer is `decisive` as soon as one condition is. */
function quantifier(name: string, decisive: boolean) {
  const answer = (values: Iterable<Json>, condition: Filter) =>
    somewhere(mapped(values, condition.values), (result) => isTruthy(result) === decisive) === decisive;
  const ofElements = computing((value, condition) => answer(elementsOf(value), condition));
  const ofResults = computing((value, source, condition) => answer(source.values(value), condition));
  return { [`${name}/0`]: ofElements, [`${name}/1`]: ofElements, [`${name}/2`]: ofResults };
}

const isAmong = (value: Json, values: Iterable<Json>) => somewhere(values, (each) => compareJson(each, value) === 0);

export const collectionNatives: Record<string, Native> = {
  ...ordering('sort', (groups) => groups.flat()),
  ...ordering('unique', (groups) => groups.map(([first = null]) => first)),
  ...ordering('min', (groups) => groups[0]?.[0] ?? null),
  ...ordering('max', (groups) => groups.at(-1)?.at(-1) ?? null),
  ...quantifier('any', true),
  ...quantifier('all', false),
  'group_by/1': computing(groupsOf),
  'map/1': computing((value, filter) => collected(mapped(elementsOf(value), filter.values))),
  'map_values/1': computing((value, filter) => withValues(value, filter.values)),
  'walk/1': producing(({ value }, filter) => walked(value, filter)),
  'to_entries/0': plain(toEntries),
  'from_entries/0': plain((value) => fromEntries(elementsOf(value))),
  'with_entries/1': computing((value, filter) => fromEntries(collected(mapped(toEntries(value), filter.values)))),
  'add/0': plain((value) => elementsOf(value).reduce<Json>((sum, each) => bearable(calculate('+', sum, each)), null)),
  'join/1': plain((value, separator = null) => joined(value, separator)),
  'flatten/0': plain((value) => flattened(value, Number.POSITIVE_INFINITY)),
  'flatten/1': plain((value, depth = null) => flattened(value, need(depth, 'number', 'number required'))),
  'transpose/0': plain((value) => {
    const rows = elementsOf(value);
    const width = rows.reduce<number>((widest, row) => Math.max(widest, elementsOf(row ?? []).length), 0);
    return Array.from({ length: width }, (_, column) => rows.map((row) => part(row, column)));
  }),
  'combinations/0': producing(({ value }) => choices(elementsOf(value))),
  'combinations/1': producing(({ value }, counts) =>
    mapped(counts.values(value), (count) =>
      choices(Array.from({ length: holdingItems(need(count, 'number', 'number required')) }, () => value)),
    ),
  ),
  'indices/1': plain((value, wanted = null) => indicesOf(value, wanted)),
  'index/1': plain((value, wanted = null) => part(indicesOf(value, wanted), 0)),
  'rindex/1': plain((value, wanted = null) => part(indicesOf(value, wanted), -1)),
  'isempty/1': computing((value, source) => !somewhere(source.values(value), () => true)),
  'IN/1': computing((value, set) => isAmong(value, set.values(value))),
  'IN/2': computing((value, source, set) =>
    somewhere(source.values(value), (each) => isAmong(each, set.values(value))),
  ),
  'INDEX/1': computing((value, by) => indexed(elementsOf(value), by)),
  'INDEX/2': computing((value, source, by) => indexed(source.values(value), by)),
};
