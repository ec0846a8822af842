import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { afterEach, expect, test, vi } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import { checkResult } from '../class/check';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { collectWork } from './collect';
import { type Portfolio, readPortfolio } from './file';
import { mergeWork, restoreLab } from './merge';
import { bestOf } from './results';

const NOTES = ['one', 'two', 'three'];
const goal = (id: string) =>
  `  - {id: ${id}, text: ${id}, checks: [{probe: {machine: node1, run: test -f /root/${id}}, otherwise: missing}]}`;
const labOf = (id: string, fields = '') => ({
  'lab.yaml': `id: ${id}\ntitle: Notes\nworld: bare\nmachines: [node1]\n${fields}\ngoals:\n${NOTES.map(goal).join('\n')}\n`,
  'en.md': '# Notes',
  'solution.sh': 'node1# touch one two three\n',
});

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function computer(store = memoryStore()) {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => engines.length, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  const labs = new ImportedLabs(engine, store);
  const notes = () => NOTES.filter((name) => readFileIfThere(engine.world.machines.node1!, `/root/${name}`) === '');
  const collect = (name = 'Kim') => collectWork(labs, simulations, { name }, null);
  const save = async (name?: string) => readPortfolio((await collect(name)).bytes) as Portfolio;
  return {
    engine,
    labs,
    notes,
    collect,
    save,
    merge: async (file: Portfolio) =>
      (await mergeWork(labs, simulations, file)).map(({ outcome, practice }) => practice ?? outcome),
    async work(id: string, names: string[], student = 'Kim', fields = '', otherFiles = {}) {
      expect((await labs.add({ files: { ...labOf(id, fields), ...otherFiles }, student })).problems).toEqual([]);
      if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
      await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', 60_000);
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `touch ${names.join(' ')}\r` });
      await vi.waitUntil(() => names.every((name) => notes().includes(name)), 60_000);
    },
    /** The points that the instructor's replay gives for each lab in the file. */
    async grades(name?: string) {
      const grades = [];
      for (const { text } of (await save(name)).results) {
        const result = JSON.parse(text);
        grades.push([
          result.lab,
          (await checkResult(result, labOf(result.lab), stageOf(engine, simulations))).score.points,
        ]);
      }
      return Object.fromEntries(grades);
    },
  };
}

test('work goes to another computer and back, and an old file takes nothing away', async () => {
  const [school, home] = [await computer(), await computer()];
  await school.work('monday', NOTES);
  const monday = school.engine.lab!;
  expect((await school.engine.exam()).passed).toBe(true);
  await vi.waitUntil(() => school.engine.persistence.progress.marks[monday]?.done, 60_000);
  await school.work('tuesday', ['one']);
  const old = await school.save();
  expect(await home.merge(old)).toEqual(['restored', 'restored']);
  expect(home.engine.persistence.progress.marks[monday]?.done).toBe(true);
  expect(home.notes()).toEqual(['one']);
  await home.work('tuesday', ['two']);
  expect(await school.merge(await home.save())).toEqual(['known', 'restored']);
  expect(await school.merge(old)).toEqual(['known', 'known']);
  expect(school.notes()).toEqual(['one', 'two']);
  expect(await school.grades()).toEqual({ monday: 3, tuesday: 2 });
});

test('of two attempts the one here stays, and the best result outlasts a reset and a move', async () => {
  const [school, home] = [await computer(), await computer()];
  await school.work('monday', NOTES);
  await school.engine.reset();
  await school.work('monday', ['one']);
  await home.work('monday', ['two']);
  const file = await school.save();
  expect(await home.merge(file)).toEqual(['conflict']);
  expect(home.notes()).toEqual(['two']);
  expect(await home.grades()).toEqual({ monday: 3 });
  await restoreLab(home.labs, simulations, file.backups[0]!);
  expect(home.notes()).toEqual(['one']);
  await home.engine.undo();
  expect(home.notes()).toEqual(['two']);
});

test.each(['a command', 'an undo'])(
  'a score that was shown counts, though %s lowers it before a result is made',
  async (how) => {
    const school = await computer();
    const { engine } = school;
    await school.work('monday', NOTES);
    await vi.waitUntil(() => engine.persistence.progress.marks[engine.lab!]?.met === NOTES.length, 60_000);

    if (how === 'an undo') await engine.undo();
    else engine.notice({ kind: 'terminal.input', terminal: 1, data: 'rm -f two\r' });
    await vi.waitUntil(() => !school.notes().includes('two'), 60_000);

    await school.work('monday', ['one'], 'Lee');
    expect([await school.grades('Lee'), await school.grades('Kim')]).toEqual([{ monday: 1 }, { monday: 3 }]);
  },
);

test('only a file marks work as continued from a backup, and a class’s record keeps that mark', async () => {
  const school = await computer();
  await school.work('monday', ['one']);

  let file = await school.save();
  const marks = [];
  for (const source of ['record', 'file', 'record'] as const) {
    const next = await computer();
    await mergeWork(next.labs, simulations, file, source);
    expect(await next.grades()).toEqual({ monday: 1 });
    file = await next.save();
    marks.push(JSON.parse(file.results[0]!.text).run.start.restored);
  }
  expect(marks).toEqual([undefined, true, true]);
});

test('on a shared computer each learner saves only their own work', async () => {
  const [school, home] = [await computer(), await computer()];
  await home.work('monday', ['one']);
  await school.work('monday', NOTES, 'Lee');
  expect((await school.collect()).omitted).toMatchObject([{ why: 'other-learner' }]);
  expect(await school.merge(await home.save())).toEqual(['restored']);
  expect([await school.grades('Lee'), await school.grades('Kim')]).toEqual([{ monday: 3 }, { monday: 1 }]);
});

test('an unfinished exam gives no result, and moves only as a practice copy', async () => {
  const [school, home] = [await computer(), await computer()];
  await school.work('exam', ['one'], 'Kim', 'minutes: 60\ngradeAfterRestart: true');
  expect(await school.collect()).toMatchObject({ results: 0, omitted: [{ why: 'no-result' }] });
  expect(await home.merge(await school.save())).toEqual(['unfinished-exam']);
});

test('a cut, edited, foreign or newer file is refused, and one that was zipped again is read', async () => {
  const school = await computer();
  await school.work('monday', ['one']);
  const { bytes } = await school.collect();
  const entries = Object.entries(unzipSync(bytes));
  const rezipped = (from: string, to: string) => {
    const edited = entries.map(([path, data]) => [
      `Kim/${path}`,
      path.endsWith('.json') ? strToU8(strFromU8(data).replace(from, to)) : data,
    ]);
    return readPortfolio(zipSync(Object.fromEntries(edited)));
  };
  expect(rezipped('', '')).toMatchObject({ name: 'Kim', results: { length: 1 } });
  expect(rezipped('"unmet"', '"met"')).toBe('damaged');
  expect(rezipped('"format":1', '"format":9')).toBe('newer');
  expect(readPortfolio(bytes.slice(0, -100))).toBe('damaged');
  expect(readPortfolio(zipSync({ 'lab.yaml': strToU8('') }))).toBe('other-file');
});

test.each([
  ['machines.node1.running', true],
  ['"!machines.node1.running"', false],
])('saving all work runs an untried test, as the gradebook will: %s', async (holds, done) => {
  const { engine, work, save } = await computer();
  await work(
    'monday',
    NOTES,
    'Kim',
    `exam: [{id: up, title: Up, weight: 1, expect: [{text: Up, within: 5, holds: ${holds}}]}]`,
  );
  const markOf = (marks: Portfolio['marks']) => marks[engine.lab!];
  await vi.waitUntil(() => markOf(engine.persistence.progress.marks)?.met === NOTES.length, 60_000);
  expect(markOf(engine.persistence.progress.marks)?.done).toBe(false);

  expect(markOf((await save()).marks)?.done).toBe(done);
  expect(markOf(engine.persistence.progress.marks)?.done).toBe(done);
});

test('a corrected lab that a new tab opens first continues the stored work', async () => {
  const store = memoryStore();
  const before = await computer(store);
  await before.work('monday', ['one']);
  await before.work('tuesday', ['two']);
  await before.engine.save();

  const tab = await computer(store);
  const files = { ...labOf('monday'), 'en.md': '# Corrected' };
  expect((await tab.labs.add({ files, student: 'Kim' })).problems).toEqual([]);
  expect(tab.notes()).toEqual(['one']);
});

test('what was undone can be redone in a lab whose text was corrected', async () => {
  const { engine, labs, notes, work, grades } = await computer();
  await work('monday', ['one']);
  await work('monday', ['two']);
  await engine.undo();

  await labs.add({ files: { ...labOf('monday'), 'en.md': '# Corrected' }, student: 'Kim' });
  const corrected = engine.lab;
  await engine.redo();
  expect([engine.lab, notes(), await grades()]).toEqual([corrected, ['one', 'two'], { monday: 2 }]);
});

test("work goes back and forth between a lab and 0.13.0's edition of it, whose start takes longer", async () => {
  const { work, notes } = await computer();
  const start = (times: number) => ({ 'before.sh': 'node1-2# sleep 1\n'.repeat(times) });
  await work('monday', ['one'], 'Kim', '', start(1));
  await work('monday', ['two'], 'Kim', '', start(2));
  expect(notes()).toEqual(['one', 'two']);
  await work('monday', ['three'], 'Kim', '', start(1));
  expect(notes()).toEqual(NOTES);
});

test('work that undid a goal is kept beside the best, because a correction may ask for it', async () => {
  const school = await computer();
  await school.work('monday', NOTES);
  await school.save();
  school.engine.notice({ kind: 'terminal.input', terminal: 1, data: `rm -f ${NOTES[0]}\r` });
  await vi.waitUntil(() => school.notes().length < NOTES.length, 60_000);

  const { results } = await school.save();
  expect(results.map(({ text }) => JSON.parse(text).verdicts[NOTES[0]!])).toEqual(['unmet', 'met']);
});

test.each([[[0.8, 1.6]], [[1.6, 0.8]]])(
  'the highest share is kept beside a completion with less, in the order %j',
  (ranks) => {
    const results = [0.5, ...ranks, 0.7].map((rank) => ({ lab: 'built-in', rank, text: '' }));
    expect(bestOf(results, ({ lab }) => lab).map(({ rank }) => rank)).toEqual(ranks);
  },
);
