import { beforeEach, describe, expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { Autosave } from './autosave';
import { named, settled, TestClock, TestStore } from './teststore';
import { WorldTooLargeError } from './world-size';

let store: TestStore;
let clock: TestClock;
let autosave: Autosave;
let current: World;
/** The state and reason at each change that the page was told of. */
let shown: string[];
let acknowledged: unknown[];

const first = named('first');
const written = () => store.writes.map(({ current }) => current);

/** Shows the autosave a world at a time, as the engine does after each turn. */
async function at(time: number, world = current): Promise<void> {
  [clock.time, current] = [time, world];
  autosave.watch(world);
  await settled();
}

function withNode1(world: World, change: Partial<Machine>): World {
  return { ...world, machines: { ...world.machines, node1: { ...world.machines.node1!, ...change } } };
}

beforeEach(() => {
  [store, clock, current, shown, acknowledged] = [new TestStore(), new TestClock(), first, [], []];
  autosave = new Autosave({
    store,
    wallClock: clock,
    serialize: async () => ({ current: current.machines.node1?.hostname }),
    written: (values) => acknowledged.push(values),
    changed: () => shown.push([autosave.view.state, autosave.view.reason ?? []].flat().join(' ')),
  });
});

test('nothing is written before the start, or before there is a world', async () => {
  expect(autosave.view).toEqual({ state: 'saved', reason: null, actions: 0 });
  await at(0);
  await at(9000);
  await autosave.write();
  expect([written(), autosave.mayWrite]).toEqual([[], false]);
  const early = new Autosave({ store, wallClock: clock, serialize: async () => ({}), written() {}, changed() {} });
  early.start();
  await early.write();
  expect([written(), early.view.state]).toEqual([[], 'unsaved']);
});

describe('once started', () => {
  beforeEach(() => autosave.start());

  test('a change that only removes a field of a machine is written', async () => {
    await at(1000, withNode1(first, { powerControl: 'fails' }));
    await at(1250);
    await at(2000, first);
    await at(2250);
    expect(written()).toHaveLength(2);
  });

  test('a world is written when it has been unchanged for 250 ms, and only once', async () => {
    await at(1000);
    await at(1249);
    expect(written()).toEqual([]);
    await at(1250);
    await at(9000);
    await autosave.write();
    expect([written(), acknowledged, shown]).toEqual([['first'], [{ current: 'first' }], ['unsaved', 'saved']]);
  });

  test('continuous changes are written two seconds after the first of them', async () => {
    autosave.markStored(first);
    await at(0);
    for (let time = 5000; time <= 7000; time += 200) await at(time, named(String(time)));
    expect(written()).toEqual(['7000']);
  });

  test('"saved" is shown only when the write has completed', async () => {
    const release = store.hold();
    await at(0);
    await at(250);
    await at(3000);
    expect([written(), autosave.view.state, acknowledged]).toEqual([['first'], 'unsaved', []]);
    await release();
    expect([written(), autosave.view.state]).toEqual([['first'], 'saved']);
  });

  test('a change during a write stays unsaved, and is written after it', async () => {
    const release = store.hold();
    await at(0);
    await at(250);
    await at(300, named('second'));
    await at(600);
    await release();
    expect([written(), autosave.view.state]).toEqual([['first'], 'unsaved']);
    await at(601);
    expect([written(), autosave.view.state]).toEqual([['first', 'second'], 'saved']);
  });

  test('a command that changed nothing is saved too, and counted once it is', async () => {
    autosave.markStored(first);
    autosave.noteAction();
    await at(0);
    expect(autosave.view).toEqual({ state: 'unsaved', reason: null, actions: 0 });
    const release = store.hold();
    await at(250);
    autosave.noteAction();
    await release();
    expect(autosave.view).toEqual({ state: 'unsaved', reason: null, actions: 1 });
  });

  test.each<[string, World]>([
    ['the faults', { ...first, faults: [] }],
    ['the networks', { ...first, networks: {} }],
    ['the lab', { ...first, lab: { id: 'other' } as World['lab'] }],
    ['a machine', named('second', first)],
    ['the number of machines', { ...first, machines: { node1: first.machines.node1! } }],
    [
      "a machine's name",
      { ...first, machines: { host: first.machines.host!, node1: first.machines.node1!, x: first.machines.node2! } },
    ],
  ])('a change of %s is unsaved', async (_what, world) => {
    autosave.markStored(first);
    await at(0, world);
    expect(autosave.view.state).toBe('unsaved');
  });

  test('time and processes alone need no save', async () => {
    autosave.markStored(first);
    await at(0);
    await at(9000, withNode1({ ...first, now: 9000 }, { processes: {}, nextPid: 9999 }));
    expect([written(), shown]).toEqual([[], []]);
  });

  test.each(['other-tab', 'no-storage', 'broken-world'] as const)('nothing is written during %s', async (reason) => {
    autosave.suspend(reason);
    expect(shown).toEqual([`off ${reason}`]);
    await at(0);
    await at(9000);
    await autosave.write();
    expect([written(), autosave.mayWrite]).toEqual([[], false]);
    autosave.unsuspend(reason);
    expect(autosave.view.state).toBe('unsaved');
    await at(9001);
    expect(written()).toEqual(['first']);
  });

  test('a suspension may begin and end before the first world is shown', () => {
    autosave.markStored(first);
    autosave.suspend('other-tab');
    autosave.unsuspend('other-tab');
    expect(shown).toEqual(['off other-tab', 'unsaved']);
  });

  test('each suspension must end by itself', async () => {
    await at(0);
    autosave.suspend('other-tab');
    autosave.suspend('broken-world');
    autosave.takeOver();
    await autosave.write();
    expect([written(), shown]).toEqual([[], ['unsaved', 'off other-tab', 'off broken-world']]);
  });

  test("after another tab has closed, the store no longer holds this tab's world", async () => {
    autosave.markStored(first);
    autosave.suspend('other-tab');
    await at(0);
    autosave.takeOver();
    await autosave.write();
    expect(written()).toEqual(['first']);
  });

  test('a failed write is shown, and tried again after three seconds', async () => {
    store.error = new Error('quota');
    await at(0);
    await at(1000);
    store.error = null;
    await at(3999);
    expect([written(), acknowledged]).toEqual([['first'], []]);
    await at(4000);
    expect([written(), shown]).toEqual([
      ['first', 'first'],
      ['unsaved', 'failed error', 'saved'],
    ]);
  });

  test('a world that is too large names its largest file, and is tried again only after it has shrunk', async () => {
    const withFile = (name: string, megabytes: number) => {
      const file = { kind: 'file', content: 'x'.repeat(megabytes * 2 ** 20) };
      return withNode1(first, { root: { kind: 'directory', entries: { [name]: file } } as unknown as Machine['root'] });
    };
    store.error = new WorldTooLargeError(null);
    await at(0, withFile('huge', 4));
    await at(1000);
    await at(9000);
    expect([written().length, autosave.view.reason]).toEqual([1, 'too-large']);
    expect(autosave.view.file).toEqual({ machine: 'node1', path: '/huge', megabytes: 4 });
    await at(9500, withFile('large', 2));
    expect(autosave.view.file?.path).toBe('/large');
    store.error = null;
    await at(20_000, first);
    expect(autosave.view).toEqual({ state: 'saved', reason: null, actions: 0 });
  });

  test('what is no error is not taken for a storage problem', async () => {
    store.error = 'a bug';
    await at(0);
    await expect(autosave.write()).rejects.toBe('a bug');
  });
});
