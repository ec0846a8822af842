import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { World } from '../world/world';
import { type Fields, isObject, produce } from './draft';
import { remembered } from './remembered';

const key = fc.constantFrom('a', 'b', '0', '1');
const path = fc.array(key, { minLength: 1, maxLength: 3 });
const { json } = fc.letrec<{ json: unknown }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 2 },
    fc.nat(1),
    fc.array(tie('json'), { maxLength: 2 }),
    fc.dictionary(key, tie('json'), { noNullPrototype: true }),
  ),
}));

const at = (root: unknown, names: readonly string[]) =>
  names.reduce<unknown>((value, name) => (isObject(value) ? value[name] : undefined), root);

const LOOKS: Record<string, (value: unknown) => unknown> = {
  whole: (value) => JSON.stringify(value),
  keys: (value) => isObject(value) && Object.keys(value).join(),
  owns: (value) => isObject(value) && Object.hasOwn(value, 'a'),
  kind: (value) => (Array.isArray(value) ? value.filter(isObject).length : typeof value),
};

function edit(root: Fields, names: readonly string[], value: unknown, from: readonly string[] | null): void {
  const owner = at(root, names.slice(0, -1));
  const name = names.at(-1) as string;
  if (!isObject(owner)) return;

  const part = from && from[0] !== names[0] ? take(root, from) : structuredClone(value);
  if (!Array.isArray(owner)) {
    if (part === undefined) delete owner[name];
    else owner[name] = part;
  } else if (part === undefined) owner.shift();
  else owner.unshift(part);
}

function take(root: Fields, names: readonly string[]): unknown {
  const owner = at(root, names.slice(0, -1));
  const part = at(root, names);
  if (!isObject(owner) || Array.isArray(owner)) return undefined;

  delete owner[names.at(-1) as string];
  return part;
}

test('a remembered answer is always the present one, within a transaction and across forks', async () => {
  const change = fc.tuple(path, fc.option(json, { nil: undefined }), fc.option(path, { freq: 2 }));
  const transaction = fc.record({ parent: fc.nat(), changes: fc.array(change, { maxLength: 4 }) });
  const question = fc.tuple(fc.constantFrom(...Object.keys(LOOKS)), path);
  const questions = fc.array(question, { minLength: 1, maxLength: 4 });
  const runs = fc.tuple(json, json, questions, fc.array(transaction));

  for (const [a, b, asked, transactions] of await fc.sample(runs, { seed: 1, numRuns: 500 })) {
    const look = (world: World, how: string, names: string[]) => LOOKS[how]?.(at(world, names));
    const ask = remembered(look, (_, how, names) => `${how} ${names}`);
    const worlds: Fields[] = [structuredClone({ a, b })];

    for (const { parent, changes } of transactions) {
      const next = produce(worlds[parent % worlds.length] as Fields, (draft) => {
        const world = draft as unknown as World;
        for (const [names, value, from] of changes) {
          edit(draft, names, value, from);
          for (const each of asked) expect(ask(world, ...each)).toBe(look(world, ...each));
        }
      });
      worlds.push(next);
    }
  }
});

test('a function runs again only when something that it has read has changed', () => {
  let runs = 0;
  const epochOf = remembered(
    (world: World) => {
      runs++;
      return world.epoch;
    },
    () => '',
  );

  produce({ epoch: 1, now: 0 } as World, (world) => {
    epochOf(world);
    world.now = 5;
    expect([epochOf(world), runs]).toEqual([1, 1]);

    world.epoch = 2;
    expect([epochOf(world), runs]).toEqual([2, 2]);
  });
});

test('a function that changes the world is refused', () => {
  const tick = remembered(
    (world: World) => world.now++,
    () => '',
  );
  expect(() => produce({ now: 0 } as World, tick)).toThrow('has changed the world');
});
