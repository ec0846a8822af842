import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { define, type Fields, isObject, produce } from './draft';
import { applyPatches, patchesBetween } from './patches';
import { isDraft, original, peek, plain } from './plain';

const sample = () => ({ a: { x: 1, inner: { y: 2 } }, list: [{ id: 1 }, { id: 2 }, { id: 3 }] });

/** Every object in a value, itself first. */
const objectsOf = (value: unknown): Fields[] =>
  isObject(value) ? [value, ...Object.values(value).flatMap(objectsOf)] : [];

type Edit = (target: Fields, key: string, value: unknown) => unknown;

const OBJECT_EDITS: Edit[] = [
  (target, key, value) => define(target, key, value),
  (target, key) => delete target[key],
  (target, key, value) => {
    const [first] = Object.keys(target);
    if (first === undefined) return;
    const moved = target[first];
    delete target[first];
    define(target, key, { moved, value });
  },
];
const ARRAY_EDITS: ((target: unknown[], value: unknown) => unknown)[] = [
  (target, value) => target.push(value),
  (target, value) => target.unshift(value),
  (target, value) => target.splice(1, 2, value),
  (target) => target.shift(),
  (target) => target.reverse(),
  (target) => Object.assign(target, { length: target.length >> 1 }),
];

const key = fc.constantFrom('a', 'b', 'c', 'constructor', '__proto__');
const { json } = fc.letrec<{ json: unknown }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 3 },
    fc.nat(3),
    fc.array(tie('json'), { maxLength: 12 }),
    fc.array(fc.tuple(key, tie('json')), { maxLength: 4 }).map(Object.fromEntries),
  ),
}));
const edits = fc.array(fc.tuple(fc.nat(), fc.nat(), key, json));

function edit(root: Fields, [place, kind, name, value]: [number, number, string, unknown]): void {
  const objects = objectsOf(root);
  const target = objects[place % objects.length] as Fields;
  if (Array.isArray(target)) ARRAY_EDITS[kind % ARRAY_EDITS.length]?.(target, structuredClone(value));
  else OBJECT_EDITS[kind % OBJECT_EDITS.length]?.(target, name, structuredClone(value));
}

describe('a draft', () => {
  it('changes as a deep copy would, and leaves its base alone', async () => {
    await fc.assert(
      fc.property(json, edits, (content, steps) => {
        const base = { content };
        const before = JSON.stringify(base);
        const copy = JSON.parse(before);
        const result = produce(base, (draft) => {
          for (const step of steps) {
            edit(draft, step);
            edit(copy, step);
            expect(JSON.stringify(plain(draft))).toBe(JSON.stringify(copy));
          }
        });
        expect(JSON.stringify(result)).toBe(JSON.stringify(copy));
        expect(JSON.stringify(base)).toBe(before);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('shares what is unchanged, also after assigning a value that is already there', () => {
    const base = sample();
    const result = produce(base, (draft) => {
      draft.a.x = 5;
      draft.a.inner.y = 2;
      draft.list.sort((one, other) => one.id - other.id);
    });
    expect(result.a.x).toBe(5);
    expect(result.a.inner).toBe(base.a.inner);
    expect(result.list).toBe(base.list);
    expect(produce(base, (draft) => Object.assign(draft, { a: draft.a, list: base.list }))).toBe(base);
  });

  it('gives the same draft for each read, and none for a peek', () => {
    const base = sample();
    produce(base, (draft) => {
      expect(peek(draft, 'a')).toBe(base.a);
      const { a } = draft;
      a.x = 7;
      expect(isDraft(a) && a === draft.a).toBe(true);
      expect([peek(draft, 'a').x, original(a).x]).toEqual([7, 1]);
    });
  });

  it('shows no inherited member', () => {
    produce({} as Fields, (draft) => {
      for (const name of ['constructor', 'toString', '__proto__'])
        expect([draft[name], peek(draft, name), name in draft]).toEqual([undefined, undefined, false]);
    });
  });

  it.each([
    ['many names', ['__proto__', ...Array.from({ length: 200 }, (_, at) => `r${199 - at}`)]],
    ['numbers', ['0', '7', '2400', '31000']],
    ['numbers and names', ['5', 'b', 'a', '4294967296', '04']],
  ])('copies a table of %s with its keys in order', (_, keys) => {
    const base = Object.fromEntries(keys.map((key) => [key, { key }]));
    const changed = produce(base as Fields, (draft) => {
      draft.added = 1;
    });
    expect(Object.entries(changed)).toEqual([...Object.entries(base), ['added', 1]]);
    expect(Object.getPrototypeOf(changed)).toBe(Object.prototype);
  });

  it('refuses to be used after its transaction', () => {
    let kept = sample().a;
    produce(sample(), (draft) => {
      kept = draft.a;
    });
    expect(() => kept.x).toThrow('after its transaction');
    expect(() => Object.assign(kept, { x: 9 })).toThrow('after its transaction');
  });
});

it('patches name the fields that differ, and make the new value of the old one', () => {
  const before: Fields = { kept: { x: 1 }, file: { content: 'a' }, gone: 1 };
  const after = { kept: before.kept, file: { content: 'b' }, added: { y: 2 } };
  const patches = patchesBetween(before, after);
  expect(patches).toEqual([
    { op: 'remove', path: ['gone'] },
    { op: 'replace', path: ['file', 'content'], value: 'b' },
    { op: 'add', path: ['added'], value: { y: 2 } },
  ]);
  expect(applyPatches(before, patches)).toEqual(after);
});
