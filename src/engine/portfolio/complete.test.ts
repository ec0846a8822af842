// Whatever the engine stores for a learner comes back from a backup.
import { afterEach, expect, test, vi } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import { checkResult } from '../class/check';
import { handIn } from '../class/hand-in';
import { inputOf, runOf } from '../class/run';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { publicViewOf } from '../feeds/public-view';
import { labCatalogue } from '../labs/catalogue';
import { packBackup } from '../persistence/backup';
import { importWorld } from '../persistence/import-world';
import { ImportedLabs } from '../persistence/imported-labs';
import { markSchema, type PortableMark, STORED_KEYS } from '../persistence/portable';
import { memoryStore } from '../persistence/stores';
import type { LabState, WorldStore } from '../persistence/world-store';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { collectWork } from './collect';
import { type Portfolio, readPortfolio } from './file';
import { stateOf } from './lab-work';
import { mergeWork } from './merge';
import { byRank } from './results';

const PATIENCE_MS = 60_000;
const TEXT = { en: 'Up', ko: 'Up' };

const labOf = (id: string) => ({
  'lab.yaml': `id: ${id}
title: Notes
world: bare
machines: [node1]
goals: [{id: one, text: One, checks: [{probe: {machine: node1, run: test -f /root/one}, otherwise: missing}]}]
exam: [{id: up, title: Up, weight: 1, expect: [{text: Up, within: 5, holds: machines.node1.running}]}]
`,
  'en.md': '# Notes',
  'solution.sh': 'node1# touch one\n',
});

const FULL_MARK: Required<PortableMark> = {
  met: 1,
  of: 1,
  done: true,
  examPassed: true,
  best: { points: 2, of: 2, passed: true },
  tiles: [{ id: 'up', picture: 'power', name: TEXT, state: 'passed', outcome: TEXT }],
  areTilesOutdated: true,
  survived: ['up'],
  isEarlier: true,
  challenge: true,
  tools: 'current',
  gaveUp: true,
  begunAt: 1,
  usedAt: 2,
};

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function computer() {
  const memory = memoryStore();
  const written = new Set<string>();
  const store: WorldStore = {
    ...memory,
    write(values) {
      for (const key of Object.keys(values)) written.add(key.replace(/\/.*/, '/'));
      return memory.write(values);
    },
  };
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => engines.length, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);

  const labs = new ImportedLabs(engine, store);
  const has = (name: string) => readFileIfThere(engine.world.machines.node1!, `/root/${name}`) === '';
  return {
    engine,
    labs,
    store,
    written,
    has,
    async touch(...names: string[]) {
      if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
      for (const name of names) {
        await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', PATIENCE_MS);
        engine.notice({ kind: 'terminal.input', terminal: 1, data: `touch ${name}\r` });
        await vi.waitUntil(() => has(name) && engine.terminals.states[0] === 'prompt', PATIENCE_MS);
      }
    },
    save: async (isGraded = true) =>
      readPortfolio((await collectWork(labs, simulations, { name: 'Kim' }, null, isGraded)).bytes) as Portfolio,
  };
}

type Computer = Awaited<ReturnType<typeof computer>>;

/** Work in a cluster, two attempts at one lab with a test, and a lab that was only added. */
async function usedComputer(): Promise<Computer> {
  const school = await computer();
  const { engine, labs, touch } = school;
  await touch('tried', 'kept');
  await labs.add({ files: labOf('monday'), student: 'Kim' });
  await touch('wrong');
  await engine.reset();
  await touch('one', 'two');
  expect((await engine.exam()).passed).toBe(true);
  await vi.waitUntil(() => engine.persistence.progress.marks[engine.lab!]?.done, PATIENCE_MS);
  engine.persistence.progress.amend(await labs.keep(labOf('tuesday')), FULL_MARK);
  return school;
}

const asJson = (value: unknown) => JSON.parse(JSON.stringify(value));
const typedUpTo = ({ moment }: Pick<LabState, 'moment'>) => inputOf(runOf(moment!)!);

/** The clock of open machines runs on, so of the present world only the user's files are compared. */
async function workIn({ engine }: Computer, lab: string) {
  const found = await stateOf(engine, lab);
  if (!found) return null;

  const { world, running: _running, release: _release, moment, undo, ...rest } = found;
  const files = ['tried', 'kept', 'one', 'two'].map((name) => readFileIfThere(world.machines.node1!, `/root/${name}`));
  const steps = undo.map((step) => ({ ...step, moment: typedUpTo(step) }));
  return asJson({ ...rest, files, typed: typedUpTo({ moment }), steps });
}

type Field = Extract<(typeof STORED_KEYS)[keyof typeof STORED_KEYS], { field: string }>['field'];

const listed = async ({ store }: Computer) => (await store.read('shelf')) ?? [];

/** What each field of the file must bring back. */
const CONTENTS: Record<Field, (computer: Computer) => Promise<unknown>> = {
  backups: async (own) =>
    Promise.all((await listed(own)).toSorted((a, b) => a.id.localeCompare(b.id)).map(({ id }) => workIn(own, id))),
  clusters: async (own) =>
    Promise.all((await own.store.read('clusters'))!.map(async (cluster) => [cluster, await workIn(own, cluster.id)])),
  marks: async ({ store }) => asJson(await store.read('marks')),
  results: async ({ store }) =>
    (await store.read('results'))?.toSorted(byRank).map(({ lab, rank, learner }) => ({ lab, rank, learner })),
  labs: async (own) => new Set(await Promise.all((await listed(own)).map(({ id }) => own.store.read(`files/${id}`)))),
};

test('every stored key comes back from the file of all work', async () => {
  const [school, home] = [await usedComputer(), await computer()];
  const file = await school.save();
  await school.engine.save();
  await mergeWork(home.labs, simulations, file);

  const carried = Object.entries(STORED_KEYS).flatMap(([key, row]) => ('field' in row ? key : []));
  expect([...school.written].sort(), 'the work above must use every key that is carried').toEqual(carried.sort());
  expect(Object.keys(FULL_MARK)).toEqual(Object.keys(markSchema.shape));
  for (const [field, contentsOf] of Object.entries(CONTENTS))
    expect(await contentsOf(home), field).toEqual(await contentsOf(school));
  expect(home.engine.lab).toBe(school.engine.lab);
});

test('a lab’s backup has its test, mark and undo steps, and work after an undo still counts', async () => {
  const [school, home] = [await usedComputer(), await computer()];
  const lab = school.engine.lab!;
  const { engine } = home;
  school.engine.persistence.progress.amend(lab, { challenge: true });
  await importWorld(new Uint8Array(await packBackup(school.labs)), simulations, home.labs);
  await engine.settle();

  expect(await workIn(home, lab)).toEqual(await workIn(school, lab));
  expect(engine.persistence.progress.marks[lab]).toMatchObject({ done: true, challenge: true });
  expect(publicViewOf(engine).lab?.isExamOutdated).toBeUndefined();

  const stage = stageOf(engine, simulations);
  const handedIn = async () => JSON.parse((await handIn(engine, stage, 'Kim', false)).file);
  await engine.undo();
  expect([home.has('one'), home.has('two')]).toEqual([true, false]);
  expect((await checkResult(await handedIn(), labOf('monday'), stage)).score.points).toBe(2);

  await engine.undo();
  await engine.undo();
  expect([home.has('wrong'), (await handedIn()).run.start.restored]).toEqual([true, true]);
});

test('a backup that replaces other work brings its test as a current one, and Undo leads back', async () => {
  const [school, home] = [await usedComputer(), await computer()];
  await home.labs.add({ files: labOf('monday'), student: 'Kim' });
  await home.touch('own');
  await importWorld(new Uint8Array(await packBackup(school.labs)), simulations, home.labs);
  await home.engine.settle();

  const { exam, isExamOutdated } = publicViewOf(home.engine).lab!;
  expect([exam?.passed, isExamOutdated]).toEqual([true, undefined]);
  await home.engine.undo();
  expect(home.has('own')).toBe(true);
});
