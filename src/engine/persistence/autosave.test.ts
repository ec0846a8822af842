import { beforeEach, expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Branch } from '../replay/input-log';
import { Autosave, type WorkStamp } from './autosave';
import { named, settled, TestClock, TestStore } from './teststore';
import { WorldTooLargeError } from './world-size';

let store: TestStore;
let clock: TestClock;
let autosave: Autosave;
let current: World;
let actions: number;
let isLong: boolean;

const first = named('first');
const written = () => store.writes.map(({ current }) => current);

/** Shows the autosave a world at a time, as the engine does after each turn. */
async function at(time: number, world = current): Promise<void> {
  [clock.time, current] = [time, world];
  autosave.watch();
  await settled();
}

function withNode1(world: World, change: Partial<Machine>): World {
  return { ...world, machines: { ...world.machines, node1: { ...world.machines.node1!, ...change } } };
}

const branch = {} as Branch;
const clusters: WorkStamp['clusters'] = [];
const stamp = (): WorkStamp => ({ world: current, branch, editors: [], undo: [], exam: null, actions, clusters });

beforeEach(async () => {
  store = new TestStore();
  clock = new TestClock();
  current = first;
  actions = 0;
  isLong = false;
  autosave = new Autosave({
    wallClock: clock,
    stamp,
    async write(kind) {
      const stored = stamp();
      await store.write({ current: `${kind} ${current.machines.node1?.hostname}` });
      return stored;
    },
    wantsCheckpoint: () => isLong,
    changed() {},
  });
  autosave.start();
  await autosave.append();
  store.writes.length = 0;
});

test('an action is written at once, and "saved" waits for the write', async () => {
  const release = store.hold();
  actions++;
  await at(1);
  expect([written(), autosave.view]).toEqual([['append first'], { state: 'unsaved', reason: null, actions: 0 }]);

  await release();
  expect(autosave.view).toEqual({ state: 'saved', reason: null, actions: 1 });
});

test('the changes during a write share the next one', async () => {
  const release = store.hold();
  const waits = ['a', 'b', 'c'].map((name) => {
    current = named(name);
    return autosave.secure();
  });
  void release();
  await waits[1];
  expect([written(), autosave.secure()]).toEqual([['append a', 'append c'], null]);
});

test('what the cluster does by itself is written every second', async () => {
  for (let time = 200; time <= 2000; time += 200) await at(time, named(String(time)));
  expect(written()).toEqual(['append 1000', 'append 2000']);
});

test('a flush is strict, even if everything was appended', async () => {
  await autosave.flush();
  expect(written()).toEqual(['strict first']);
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
  ['the history', { ...first, history: [] }],
])('a change of %s is written', async (_what, world) => {
  await at(1000, world);
  expect(written()).toHaveLength(1);
});

test('time and processes alone need no save', async () => {
  await at(9000, withNode1({ ...first, now: 9000 }, { processes: {}, nextPid: 9999 }));
  expect(written()).toEqual([]);
});

test.each(['other-tab', 'no-storage', 'broken-world'] as const)('nothing is written during %s', async (reason) => {
  autosave.suspend(reason);
  await at(9000, named('second'));
  await autosave.flush();
  expect([written(), autosave.secure(), autosave.view.reason]).toEqual([[], null, reason]);

  autosave.unsuspend(reason);
  await at(9001);
  expect(written()).toEqual(['append second']);
});

test('a full disk is named, holds up no prompt, and is tried again after three seconds', async () => {
  store.error = new DOMException('no space', 'QuotaExceededError');
  await at(1000, named('second'));
  store.error = null;
  await at(3999);
  expect([autosave.view.reason, autosave.secure()]).toEqual(['disk-full', null]);

  await at(4000);
  expect([written().length, autosave.view.state]).toEqual([2, 'saved']);
});

test('a write that hangs counts as failed until it ends', async () => {
  const release = store.hold();
  await at(1000, named('second'));
  await at(11_000);
  expect([autosave.view.state, autosave.secure()]).toEqual(['failed', null]);

  await release();
  expect(autosave.view.state).toBe('saved');
});

test('work in the journal stays saved if there is no space for a checkpoint', async () => {
  isLong = true;
  store.error = new Error('quota');
  await at(3000);
  await at(3001);
  expect([written(), autosave.view.state]).toEqual([['checkpoint first'], 'saved']);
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
  await expect(autosave.flush()).rejects.toBe('a bug');
});
