/** Built-in functions that pick from results, loop, or descend into a value. */
import { OutOfMemoryError } from '../../../shell/memory';
import { children, type Item, type Native } from './evaluate';
import { isArray, type Json, kindOf } from './json';
import { type Filter, lost, need, producing, selecting } from './native';
import { isTruthy, JqError, part } from './values';

/** Rounds of a loop, each of which holds on to its suspended filter, that fit in memory. */
const DEEPEST = 200_000;

const isContainer = (value: Json): boolean => isArray(value) || value instanceof Map;
const inside = (item: Item): Iterable<Item> => (isContainer(item.value) ? children(item) : []);
const keeping = (holds: (value: Json) => boolean) => selecting((input) => (holds(input.value) ? [input] : []));

/** Each of `items`, once for every result of `condition` that is true. */
function* passing(items: Iterable<Item>, condition: Filter): Iterable<Item> {
  for (const item of items) for (const result of condition.values(item.value)) if (isTruthy(result)) yield item;
}

/** A tree in preorder. It keeps its own stack, since a loop of many rounds is a very deep tree. */
function* preorder(roots: Iterable<Item>, below: (item: Item) => Iterable<Item>): Iterable<Item> {
  const open = [roots[Symbol.iterator]()];
  for (let top = open.at(-1); top; top = open.at(-1)) {
    const step = top.next();
    if (step.done) open.pop();
    else {
      yield step.value;
      if (open.length >= DEEPEST) throw new OutOfMemoryError();
      open.push(below(step.value)[Symbol.iterator]());
    }
  }
}

/** No more than `count` items are asked for; a negative count is no limit. */
function* take(items: Iterable<Item>, count: number): Iterable<Item> {
  if (count === 0) return;
  let taken = 0;
  for (const item of items) {
    yield item;
    if (++taken >= count && count > 0) return;
  }
}

function lastOf(items: Iterable<Item>, input: Item): Item {
  let last = lost(input, null);
  for (const item of items) last = item;
  return last;
}

function element({ value, path }: Item, key: Json): Item {
  return { value: part(value, key), path: path === null || path === 'lost' ? path : [...path, key] };
}

function* pathsWhere(value: Json, results: (value: Json) => Iterable<Json>): Iterable<Json> {
  for (const item of preorder(inside({ value, path: [] }), inside))
    for (const result of results(item.value)) if (isTruthy(result)) yield item.path as Json;
}

/** `[path, leaf]` for each leaf, and `[path]` after the last element of an array or object. */
function* events(item: Item): Iterable<Json> {
  const parts = [...inside(item)];
  for (const each of parts) yield* events(each);
  const last = parts.at(-1);
  yield last ? [last.path as Json] : [item.path as Json, item.value];
}

export const streamNatives: Record<string, Native> = {
  ...Object.fromEntries(
    ['array', 'object', 'boolean', 'number', 'string', 'null'].map((kind) => [
      `${kind}s/0`,
      keeping((value) => kindOf(value) === kind),
    ]),
  ),
  'values/0': keeping((value) => value !== null),
  'iterables/0': keeping(isContainer),
  'scalars/0': keeping((value) => !isContainer(value)),
  'finites/0': keeping(Number.isFinite),
  'normals/0': keeping((value) => Number.isFinite(value) && value !== 0),
  'select/1': selecting((input, condition) => passing([input], condition)),
  'first/0': selecting((input) => [element(input, 0)]),
  'last/0': selecting((input) => [element(input, -1)]),
  'nth/1': selecting((input, keys) => [...keys.values(input.value)].map((key) => element(input, key))),
  'first/1': selecting((input, source) => take(source.items(input), 1)),
  'last/1': selecting((input, source) => [lastOf(source.items(input), input)]),
  'nth/2': selecting(function* (input, places, source) {
    for (const place of places.values(input.value)) {
      const at = need(place, 'number', 'number required');
      if (at < 0) throw new JqError("nth doesn't support negative indices");
      yield lastOf(take(source.items(input), at + 1), input);
    }
  }),
  'limit/2': selecting(function* (input, counts, source) {
    for (const count of counts.values(input.value))
      yield* take(source.items(input), need(count, 'number', 'number required'));
  }),
  'recurse/0': selecting((input) => preorder([input], inside)),
  'recurse/1': selecting((input, step) => preorder([input], step.items)),
  'recurse/2': selecting((input, step, condition) => preorder([input], (item) => passing(step.items(item), condition))),
  'repeat/1': selecting(function* (input, step) {
    for (;;) yield* step.items(input);
  }),
  'while/2': selecting((input, condition, step) =>
    preorder(passing([input], condition), (item) => passing(step.items(item), condition)),
  ),
  'until/2': selecting(function* (input, condition, step) {
    let done = false;
    for (const item of preorder([input], (each) => (done ? [] : step.items(each)))) {
      done = [...condition.values(item.value)].some(isTruthy);
      if (done) yield item;
    }
  }),
  'paths/0': producing(({ value }) => pathsWhere(value, () => [true])),
  'paths/1': producing(({ value }, condition) => pathsWhere(value, condition.values)),
  'leaf_paths/0': producing(({ value }) => pathsWhere(value, (each) => (isContainer(each) ? [] : [each]))),
  'tostream/0': producing(({ value }) => events({ value, path: [] })),
};
