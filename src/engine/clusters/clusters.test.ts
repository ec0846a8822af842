import { afterEach, expect, test, vi } from 'vitest';
import { record } from '../../kernel/history';
import { readFileIfThere } from '../../machine/files';
import type { World } from '../../world/world';
import { inputOf, runOf } from '../class/run';
import { realWallClock } from '../clock/wall-clock';
import { Engine, type EngineOptions } from '../engine';
import { EngineHost } from '../host';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { sharedLock } from '../persistence/teststore';
import { packWorld } from '../persistence/world-file';
import type { StoredData, WorldStore } from '../persistence/world-store';
import { collectWork } from '../portfolio/collect';
import { type Portfolio, readPortfolio } from '../portfolio/file';
import { mergeWork } from '../portfolio/merge';
import type { FromEngine, RequestName, Requests, ToEngine } from '../protocol';
import { simulations } from '../simulations';

const PATIENCE_MS = 60_000;
const FILES = ['one', 'two', 'three'];

const LAB = {
  'lab.yaml': `id: note
title: A note
world: bare
machines: [node1]
goals: [{id: note, text: A note, checks: [{probe: {machine: node1, run: test -f /root/note}, otherwise: missing}]}]
`,
  'en.md': '# A note',
  'solution.sh': 'node1# touch note\n',
};

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

/** Checkpoints are bare machines here, since building the real ones takes long. */
const factory: typeof simulations = {
  ...simulations,
  fresh: async (name, seed) => ({ ...(await simulations.fresh('bare', seed)), name }),
};

function newTab(store: WorldStore, more: Partial<EngineOptions> = {}) {
  const options = { factory, labs: labCatalogue([], async () => ({})), store, world: 'bare', ...more };
  const seed = engines.length + 1;
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => seed, emit: () => {} });
  engines.push(engine);
  const { clusters } = engine.persistence;
  const labs = new ImportedLabs(engine, store);
  const files = () => FILES.filter((name) => readFileIfThere(engine.world.machines.node1!, `/root/${name}`) === '');

  async function ask<Name extends RequestName>(request: Name, params: Requests[Name]['params']) {
    const sent: FromEngine[] = [];
    await new EngineHost(engine, options, (message) => sent.push(message)).receive({
      id: 1,
      request,
      params,
    } as ToEngine);
    const [message] = sent;
    if (!message || !('answer' in message)) throw new Error(JSON.stringify(message));
    return message.answer as Requests[Name]['answer'];
  }

  return {
    engine,
    labs,
    ask,
    files,
    names: () => clusters.own.map(({ name }) => name.en),
    openId: () => clusters.open!.id,
    switchTo: (wanted: string) =>
      ask('cluster.switch', { id: clusters.own.find(({ name }) => name.en === wanted)!.id }),
    async touch(name: string) {
      if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
      await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', PATIENCE_MS);
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `touch ${name}\r` });
      await vi.waitUntil(() => files().includes(name) && engine.terminals.states[0] === 'prompt', PATIENCE_MS);
    },
    saveAll: async () => readPortfolio((await collectWork(labs, factory, { name: 'Kim' }, null)).bytes) as Portfolio,
  };
}

async function openTab(store = memoryStore(), more: Partial<EngineOptions> = {}) {
  const tab = newTab(store, more);
  await tab.engine.start(null, false);
  return tab;
}

test('a checkpoint opens beside the work, which comes back after a lab and a reload with its steps and input', async () => {
  const store = memoryStore();
  const first = await openTab(store);
  await first.touch('one');
  await first.touch('two');
  await first.ask('chapter.open', { chapter: 'lvm' });
  expect([first.names(), first.files()]).toEqual([['LVM', 'My cluster'], []]);
  await first.touch('three');
  await first.labs.add({ files: LAB });
  await first.engine.save();

  const second = await openTab(store);
  await second.switchTo('My cluster');
  expect(second.files()).toEqual(['one', 'two']);
  expect(inputOf(runOf(second.engine.timeline.log.moment)!)).toContain('touch one\rtouch two\r');
  await second.engine.undo();
  expect(second.files()).toEqual(['one']);

  await second.switchTo('LVM');
  expect(second.files()).toEqual(['three']);
  await second.switchTo('My cluster');
  await second.ask('redo', null);
  expect(second.files()).toEqual(['one', 'two']);
});

test('a starting page reads no other cluster’s world', async () => {
  const store = memoryStore();
  const first = await openTab(store);
  await first.touch('one');
  const other = first.openId();
  await first.ask('chapter.open', { chapter: 'lvm' });
  await first.engine.save();

  const read = vi.spyOn(store, 'read');
  const second = await openTab(store);
  await second.engine.save();
  expect(second.names()).toEqual(['LVM', 'My cluster']);
  expect(read.mock.calls.flat()).not.toContain(`lab/${other}`);
});

test('a checkpoint’s untouched cluster is used again, but not one with work or a name', async () => {
  const tab = await openTab();
  await Promise.all([tab.ask('chapter.open', { chapter: 'lvm' }), tab.ask('chapter.open', { chapter: 'lvm' })]);
  await tab.ask('chapter.open', { chapter: 'nfs' });
  await tab.ask('chapter.open', { chapter: 'lvm' });
  expect(tab.names()).toEqual(['LVM', 'NFS']);

  await tab.touch('one');
  await tab.ask('chapter.open', { chapter: 'lvm' });
  expect([tab.names(), tab.files()]).toEqual([['LVM (2)', 'LVM', 'NFS'], []]);

  await tab.ask('cluster.rename', { id: tab.openId(), name: 'Monday' });
  await tab.ask('chapter.open', { chapter: 'lvm' });
  expect(tab.names()).toEqual(['LVM (2)', 'Monday', 'LVM', 'NFS']);
});

test('a chapter goes on in its own cluster, whatever was opened since', async () => {
  const tab = await openTab();
  const chapter = { chapter: 'lvm', source: 'chapter/nfs/', name: { en: 'NFS', ko: 'NFS' }, resumes: true };
  await tab.ask('chapter.open', chapter);
  await tab.touch('one');
  await tab.ask('chapter.open', { chapter: 'lvm' });
  await tab.ask('chapter.open', chapter);

  expect([tab.names(), tab.files()]).toEqual([['NFS', 'LVM'], ['one']]);
});

test('a link and a file open their own clusters, once each', async () => {
  const tab = await openTab();
  await tab.touch('one');
  const { run } = await tab.ask('share', null);
  const bytes = new Uint8Array(await tab.ask('export', null));
  await tab.touch('two');

  for (const _ of [1, 2]) {
    await tab.ask('replay', { run });
    await tab.ask('import', { bytes, name: 'monday' });
  }
  expect([tab.names(), tab.files()]).toEqual([['My cluster (2)', 'Shared cluster', 'My cluster'], ['one']]);
  await tab.switchTo('My cluster');
  expect(tab.files()).toEqual(['one', 'two']);
});

test('a link itself tells whose machines it would replace', async () => {
  const tab = await openTab();
  const labOfLink = async () => tab.ask('run.lab', { run: (await tab.ask('share', null)).run });
  expect(await labOfLink()).toBeNull();

  await tab.labs.add({ files: LAB });
  await tab.touch('one');
  await tab.engine.undo();
  expect(await labOfLink()).toMatch(/^note@/);
  expect(await tab.ask('run.lab', { run: 'damaged' })).toBeNull();
});

test('an embedded cluster is replaced by what it opens, and Undo leads back', async () => {
  const tab = await openTab(memoryStore(), { hasOneCluster: true });
  const bytes = new Uint8Array(await tab.ask('export', null));
  await tab.touch('one');
  await tab.ask('import', { bytes });
  expect([tab.names(), tab.files()]).toEqual([[], []]);

  await tab.engine.undo();
  expect(tab.files()).toEqual(['one']);
});

test('a copy keeps the moment at which it was saved, and its link replays', async () => {
  const tab = await openTab();
  await tab.touch('one');
  await tab.ask('cluster.copy', { name: 'Before' });
  await tab.touch('two');
  await tab.switchTo('Before');
  await tab.touch('three');
  expect(tab.files()).toEqual(['one', 'three']);

  const { run, print } = await tab.ask('share', null);
  expect(await tab.ask('replay', { run })).toEqual({ error: null, print });
  await tab.switchTo('My cluster');
  expect(tab.files()).toEqual(['one', 'two']);
});

test.each([
  ['월요일 <b>🧪</b>', '월요일 <b>🧪</b>'],
  ['__proto__', '__proto__'],
  [' two\r\nlines\x1b ', 'two lines'],
  ['   ', 'My cluster'],
])('the name %j is stored as %j', async (name, stored) => {
  const store = memoryStore();
  const tab = await openTab(store);
  await tab.engine.save();
  await tab.ask('cluster.rename', { id: tab.openId(), name });

  await expect.poll(async () => (await store.read('clusters'))?.[0]?.name.en).toBe(stored);
});

test('deleting the open cluster opens the one before, and leaves nothing of it in the store', async () => {
  const store = memoryStore();
  const tab = await openTab(store);
  await tab.touch('one');
  await tab.ask('chapter.open', { chapter: 'lvm' });
  await tab.touch('two');
  const deleted = tab.openId();
  await tab.ask('cluster.delete', { id: deleted });
  await tab.engine.save();
  expect([tab.names(), tab.files(), await store.read(`lab/${deleted}`)]).toEqual([['My cluster'], ['one'], null]);

  await tab.ask('cluster.delete', { id: tab.openId() });
  expect([tab.names(), tab.files()]).toEqual([['My cluster'], []]);
});

test('a full storage keeps what it had, and takes the rest once a cluster is deleted', async () => {
  const memory = memoryStore();
  let isFull = false;
  const store: WorldStore = {
    read: memory.read,
    write: (values) => (isFull ? Promise.reject(new DOMException('', 'QuotaExceededError')) : memory.write(values)),
    remove(key) {
      isFull = false;
      return memory.remove(key);
    },
  };
  const tab = await openTab(store);
  await tab.touch('one');
  const spare = await tab.ask('cluster.copy', { name: 'Spare' });
  await tab.engine.save();

  isFull = true;
  await tab.touch('two');
  await tab.ask('chapter.open', { chapter: 'lvm' });
  await tab.touch('three');
  expect(await tab.engine.save()).toBe(false);
  const meanwhile = await openTab({ ...memory, write: async () => {} });
  expect([meanwhile.names(), meanwhile.files()]).toEqual([['My cluster', 'Spare'], ['one']]);

  await tab.ask('cluster.delete', { id: spare.id });
  expect(await tab.engine.save()).toBe(true);
  const later = await openTab(store);
  expect(later.files()).toEqual(['three']);
  await later.switchTo('My cluster');
  expect(later.files()).toEqual(['one', 'two']);
});

test('a second tab takes over every cluster', async () => {
  const [store, lock] = [memoryStore(), sharedLock()];
  const first = await openTab(store, { writeLock: lock() });
  const writeLock = lock();
  const second = newTab(store, { writeLock });
  const started = second.engine.start(null, false);

  await first.touch('one');
  await first.ask('cluster.copy', { name: 'Before' });
  await first.touch('two');
  writeLock.takeOver();
  await started;

  expect(second.files()).toEqual(['one', 'two']);
  await second.switchTo('Before');
  expect(second.files()).toEqual(['one']);
});

test('on a shared computer, each learner has their own clusters', async () => {
  const tab = await openTab();
  await tab.touch('one');
  await tab.ask('cluster.rename', { id: tab.openId(), name: 'Kim’s' });

  await tab.ask('portfolio', ['changeLearner', 1, 2, {}]);
  expect([tab.names(), tab.files(), (await tab.saveAll()).clusters]).toEqual([['My cluster'], [], []]);
  await tab.touch('two');

  await tab.ask('portfolio', ['changeLearner', 2, 1, {}]);
  expect([tab.names(), tab.files()]).toEqual([['Kim’s'], ['one']]);
});

test('restoring adds a cluster beside the one that is there, and only once', async () => {
  const [school, home] = [await openTab(), await openTab()];
  const outcomes = async (file: Portfolio) => (await mergeWork(home.labs, factory, file)).map(({ outcome }) => outcome);
  await school.touch('one');
  const monday = await school.saveAll();
  await school.touch('two');
  const tuesday = await school.saveAll();

  expect([await outcomes(monday), home.files()]).toEqual([['restored'], ['one']]);
  await home.touch('three');
  expect([await outcomes(monday), await outcomes(tuesday), await outcomes(tuesday)]).toEqual([
    ['known'],
    ['restored'],
    ['known'],
  ]);
  expect([home.names(), home.files()]).toEqual([
    ['My cluster', 'My cluster (2)'],
    ['one', 'three'],
  ]);

  await home.switchTo('My cluster (2)');
  await home.engine.undo();
  expect(home.files()).toEqual(['one']);
});

/** As releases before 2.0.0 wrote it. */
const namelessFile = ({ engine }: Awaited<ReturnType<typeof openTab>>) =>
  new Uint8Array(packWorld(engine.simulation.closed()));

test('a cluster that began with a file comes back with its undo steps, and a damaged one is reported', async () => {
  const [school, home] = [await openTab(), await openTab()];
  await school.ask('import', { bytes: namelessFile(school), name: 'monday' });
  await school.touch('one');
  const file = await school.saveAll();
  const damaged = { id: 'cluster:x', name: { en: 'x', ko: 'x' }, text: '{"format":' };

  const merged = await mergeWork(home.labs, factory, { ...file, clusters: [...file.clusters!, damaged] });
  expect([merged.map(({ outcome }) => outcome), home.names()]).toEqual([['restored', 'damaged'], ['monday']]);
  expect(await mergeWork(home.labs, factory, file)).toMatchObject([{ outcome: 'known' }]);
  await home.engine.undo();
  expect(home.files()).toEqual([]);
});

test('a class server gets no cluster', async () => {
  const tab = await openTab();
  await tab.touch('one');
  const { bytes } = await collectWork(tab.labs, factory, { name: 'Kim' }, null, false);

  expect(readPortfolio(bytes)).toMatchObject({ clusters: [], backups: [] });
});

test('a checkpoint or a figure doesn’t open in a cluster whose work can still be redone', async () => {
  const tab = await openTab();
  const figure = { source: 'figure/1', name: { en: 'Figure', ko: 'Figure' }, world: await factory.fresh('bare', 1) };

  for (const [open, name] of [
    [() => tab.ask('chapter.open', { chapter: 'lvm' }), 'LVM'],
    [() => tab.ask('figure.open', figure), 'Figure'],
  ] as const) {
    await open();
    await tab.touch('one');
    await tab.engine.undo();
    await open();
    expect(tab.names().slice(0, 2)).toEqual([`${name} (2)`, name]);

    await tab.switchTo(name);
    await tab.engine.redo();
    expect(tab.files()).toEqual(['one']);
  }
});

test.each(['undo', 'reset'] as const)('a backup has the first cluster’s work after %s', async (request) => {
  const [school, home] = [await openTab(), await openTab()];
  await school.touch('one');
  await school.ask(request, null);

  await mergeWork(home.labs, factory, await school.saveAll());
  await home.ask(request === 'undo' ? 'redo' : 'undo', null);
  expect(home.files()).toEqual(['one']);
});

test('a file’s undone work is restored although this browser has the rest', async () => {
  const [school, home] = [await openTab(), await openTab()];
  await school.touch('one');
  await mergeWork(home.labs, factory, await school.saveAll());
  await school.touch('two');
  await school.ask('undo', null);
  const file = await school.saveAll();

  expect(await mergeWork(home.labs, factory, file)).toMatchObject([{ outcome: 'restored' }]);
  expect(await mergeWork(home.labs, factory, file)).toMatchObject([{ outcome: 'known' }]);
  await home.switchTo('My cluster (2)');
  await home.ask('redo', null);
  expect(home.files()).toEqual(['one', 'two']);
});

test('a file’s work is restored beside a cluster whose history no longer reaches back to it', async () => {
  const [school, home] = [await openTab(), await openTab()];
  await school.ask('import', { bytes: namelessFile(school), name: 'monday' });
  await mergeWork(home.labs, factory, await school.saveAll());
  await school.touch('one');
  await home.touch('two');
  await home.engine.act(() => {
    const { runtime } = home.engine.simulation;
    runtime.transact((world) => {
      for (let line = 0; line < 6_000; line++) record(world, 'command.typed', 'node1', { line: 'ls' });
      world.now += 3_600_000;
    });
  });

  expect(await mergeWork(home.labs, factory, await school.saveAll())).toMatchObject([{ outcome: 'restored' }]);
  await home.switchTo('monday (2)');
  expect(home.files()).toEqual(['one']);
});

test('a cluster that can’t be read keeps no other from being opened, deleted or backed up', async () => {
  const store = memoryStore();
  const first = await openTab(store);
  await first.touch('one');
  await first.ask('chapter.open', { chapter: 'lvm' });
  await first.touch('two');
  const damaged = first.openId();
  await first.ask('chapter.open', { chapter: 'nfs' });
  await first.engine.save();
  const values: Partial<StoredData> = {};
  values[`lab/${damaged}`] = { world: {} as World, release: '1.0.0', undo: [], exam: null };
  await store.write(values);

  const tab = await openTab(store);
  const { omitted } = await collectWork(tab.labs, factory, { name: 'Kim' }, null);
  expect(omitted).toEqual([{ lab: damaged, why: 'unreadable' }]);
  await tab.ask('cluster.delete', { id: tab.openId() });
  expect(tab.files()).toEqual(['one']);
  await tab.ask('chapter.open', { chapter: 'lvm' });
  expect(tab.names()).toEqual(['LVM (2)', 'My cluster', 'LVM']);
});

test('a learner keeps their clusters if the next one’s machines can’t be downloaded', async () => {
  const tab = await openTab();
  await tab.touch('one');
  vi.spyOn(tab.engine.startWorlds, 'of').mockRejectedValueOnce(new Error('offline'));

  await expect(tab.ask('portfolio', ['changeLearner', 1, 2, {}])).rejects.toThrow('offline');
  expect([tab.names(), tab.files()]).toEqual([['My cluster'], ['one']]);
});

test('a link that asks for new machines leaves the open cluster as it is', async () => {
  const store = memoryStore();
  const first = await openTab(store);
  await first.touch('one');
  await first.ask('cluster.rename', { id: first.openId(), name: 'Monday' });
  await first.engine.save();

  const second = newTab(store);
  await second.engine.start(null, true, { world: 'after-lvm' });
  expect([second.names(), second.files()]).toEqual([['LVM', 'Monday'], []]);
  await second.switchTo('Monday');
  expect(second.files()).toEqual(['one']);
});
