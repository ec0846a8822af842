import { afterEach, expect, test } from 'vitest';
import type { LabMode } from '../../lab/grading/display';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { memoryStore } from '../persistence/stores';
import type { LabCatalogue } from '../ports';
import { fakeFactory, fakeLabs } from '../testing';
import { showHint, showText } from './attempt';

const LAB = 'names';
const eventually = <Value>(read: () => Value) => expect.poll(read, { timeout: 60_000, interval: 20 });

/** The last step of each hint is a command. */
const labs: LabCatalogue = {
  ...fakeLabs,
  load: async (id) => ({
    ...(await fakeLabs.load(id)),
    hint: async (_world, _goal, step) => ({
      goal: 'g1',
      step,
      steps: 3,
      text: { ko: '힌트', en: 'hint' },
      type: step === 2 ? { machine: 'node1', text: 'name right' } : null,
    }),
  }),
};

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function visit(store = memoryStore()) {
  const options = { factory: fakeFactory, labs, store, wallClock: realWallClock(), world: 'fake' };
  const engine = new Engine({ ...options, seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(LAB, false);
  await engine.openLab(LAB);
  let terminal = 0;
  const mark = () => engine.persistence.progress.marks[LAB];
  const rename = async (name: string) => {
    await engine.openTerminal(++terminal, 'node1', 80, 24);
    await eventually(() => engine.simulation.runtime.tasks.idle).toBe(true);
    engine.notice({ kind: 'terminal.input', terminal, data: `name ${name}\r` });
    await eventually(() => engine.world.machines.node1?.hostname).toBe(name);
  };
  const solve = async () => {
    await rename('right');
    await eventually(() => mark()?.met).toBe(1);
    return mark()?.challenge ? 'challenge' : 'guided';
  };
  const reset = async () => {
    await engine.reset();
    await eventually(() => mark()?.met).toBe(0);
  };
  return { engine, store, mark, rename, solve, reset, show: (mode: LabMode) => showText(engine, LAB, mode) };
}

test('challenge mode counts if it is chosen before the first command, also with hints short of a command', async () => {
  const { engine, show, solve } = await visit();
  await show('guided');
  await show('challenge');
  await showHint(engine, 'g1', 1);
  expect(await solve()).toBe('challenge');
});

test('work that began in guided mode stays guided', async () => {
  const { show, rename, solve } = await visit();
  await show('guided');
  await rename('other');
  await show('challenge');
  expect(await solve()).toBe('guided');
});

test('guided work that is undone does not return in a challenge', async () => {
  const { engine, show, rename, solve } = await visit();
  await show('guided');
  await rename('other');
  await engine.undo();
  await show('challenge');
  await engine.redo();
  expect(await solve()).toBe('guided');
});

test('a look at the guided text counts, through undo and a reload', async () => {
  const { engine, store, show, rename } = await visit();
  await show('challenge');
  await rename('other');
  await show('guided');
  await engine.undo();
  await show('challenge');
  await engine.save();
  const next = await visit(store);
  await next.show('challenge');
  expect(await next.solve()).toBe('guided');
});

test('a command hint counts until a reset, which hides it again', async () => {
  const { engine, show, solve, reset, mark } = await visit();
  await show('challenge');
  await showHint(engine, 'g1', 2);
  expect(await solve()).toBe('guided');
  await reset();
  expect([mark()?.challenge, engine.labSession.view?.hints]).toEqual([undefined, []]);
  expect(await solve()).toBe('challenge');
});

test('undoing a reset does not turn guided work into a challenge', async () => {
  const { engine, show, solve, reset, mark } = await visit();
  await solve();
  await show('challenge');
  await reset();
  await engine.undo();
  await eventually(() => mark()?.met).toBe(1);
  expect(mark()?.challenge).toBeUndefined();
});

test('a mark of an earlier release stays done, and gains the challenge', async () => {
  const store = memoryStore();
  await store.write({ marks: { [LAB]: { met: 1, of: 1, done: true, examPassed: true } } });
  const { show, rename, mark } = await visit(store);
  await show('challenge');
  expect(mark()).toMatchObject({ done: true, examPassed: true });
  await rename('right');
  await eventually(mark).toMatchObject({ done: true, examPassed: true, challenge: true });
});
