import { afterEach, expect, test, vi } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import type { ToolSetName } from '../../world/tool-set';
import { checkResult } from '../class/check';
import { handIn } from '../class/hand-in';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { publicViewOf } from '../feeds/public-view';
import { modeOf, showText } from '../labs/attempt';
import { labCatalogue } from '../labs/catalogue';
import { finish } from '../labs/finish';
import { openRun, shareRun } from '../replay/shared-run';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { packBackup } from './backup';
import { importWorld } from './import-world';
import { ImportedLabs } from './imported-labs';
import { memoryStore } from './stores';
import { packWorld, unpackWorld } from './world-file';

const goal = (id: string) =>
  `  - {id: ${id}, text: ${id}, checks: [{probe: {machine: node1, run: test -f /root/${id}}, otherwise: missing}]}`;
const labWith = (fields = '') => ({
  'lab.yaml': `id: notes\ntitle: Notes\nworld: bare\nmachines: [node1]\n${fields}\ngoals:\n${goal('one')}\n${goal('two')}\n`,
  'en.md': '# Notes',
  'challenge.en.md': '# Make two notes',
  'solution.sh': 'node1# touch one two\n',
});
const LAB = labWith();

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function browser(files?: typeof LAB, student?: string, tools: ToolSetName = 'course') {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => engines.length, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  engine.startWorlds.tools = tools;
  const labs = new ImportedLabs(engine, store);
  if (files) expect((await labs.add({ files, student })).problems).toEqual([]);
  const stage = stageOf(engine, simulations);
  return {
    engine,
    backUp: async () => new Uint8Array(await packBackup(labs)),
    async open(bytes: Uint8Array) {
      const answer = await importWorld(new Uint8Array(bytes), simulations, labs);
      if (answer.error !== null) throw new Error(answer.error);
      await engine.settle();
      return answer.restored;
    },
    async touch(name: string) {
      if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
      await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', 60_000);
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `touch ${name}\r` });
      await vi.waitUntil(() => readFileIfThere(engine.world.machines.node1!, `/root/${name}`) === '', 60_000);
    },
    /** The points that the instructor gives, or the reason for refusing the result. */
    async grade(lab = LAB) {
      const { file, refused } = await handIn(engine, stage, 'Kim', true);
      return refused?.reason ?? (await checkResult(JSON.parse(file), lab, stage)).score.points;
    },
  };
}

test('a backup of a backup counts, with an imported lab, the current tools and an undo', async () => {
  const [first, second, third] = [await browser(LAB, 'Kim', 'current'), await browser(), await browser()];
  await first.touch('one');
  await first.touch('two');
  await first.engine.undo();
  expect(await second.open(await first.backUp())).toMatchObject({ practice: null, replacedWork: false });
  expect(await second.grade()).toBe(1);
  await second.touch('two');
  await third.open(await second.backUp());
  expect(third.engine.world.tools).toBe('current');
  expect(await third.grade()).toBe(2);
});

test('undo returns to the work that a backup replaced, which counts, but not as its challenge', async () => {
  const [first, second] = [await browser(LAB), await browser(LAB)];
  await showText(first.engine, first.engine.lab!, 'challenge');
  await second.touch('one');
  const backup = await first.backUp();
  expect(await second.open(backup)).toMatchObject({ practice: null, replacedWork: true });
  expect([await second.grade(), modeOf(second.engine)]).toEqual([0, 'challenge']);
  await second.engine.undo();
  expect([await second.grade(), modeOf(second.engine)]).toEqual([1, 'guided']);

  await showText(first.engine, first.engine.lab!, 'guided');
  expect(await first.open(backup)).toMatchObject({ endedChallenge: true });
  expect(modeOf(first.engine)).toBe('guided');
});

test('a challenge survives opening and undoing its own backup, but not a guided one', async () => {
  const [own, guided] = [await browser(LAB), await browser(LAB)];
  await showText(own.engine, own.engine.lab!, 'challenge');
  const backup = await own.backUp();
  await own.touch('one');
  expect(await own.open(backup)).toMatchObject({ endedChallenge: false });
  await own.engine.undo();
  expect([await own.grade(), modeOf(own.engine)]).toEqual([1, 'challenge']);
  expect(await own.open(await guided.backUp())).toMatchObject({ endedChallenge: true });
  await own.engine.undo();
  expect(modeOf(own.engine)).toBe('guided');
});

test('the lab that was open doesn’t claim a restored world that meets its goals', async () => {
  const latching = LAB['lab.yaml'].replace('id: notes', 'id: other').replace('text: one,', 'text: one, latched: true,');
  const [first, second] = [await browser(LAB), await browser({ ...LAB, 'lab.yaml': latching })];
  await first.touch('one');
  const { engine } = second;
  const previous = engine.lab!;
  await second.open(await first.backUp());
  // As if its grading had been faster than the loading of the backup's lab.
  await engine.labSession.open(previous);
  await engine.labSession.grade(engine.world);
  expect(await engine.act(() => engine.lab)).toBe(first.engine.lab);
});

test('the page knows of a lab’s modes before a restored world is graded', async () => {
  const { engine } = await browser(LAB);
  engine.labSession.forgetVerdicts();
  expect(publicViewOf(engine).lab?.hasChallenge).toBe(true);
});

test('a file that can’t count says why when it is opened', async () => {
  const [kim, lee] = [await browser(LAB, 'Kim'), await browser(LAB, 'Lee')];
  await kim.touch('one');
  const backup = await kim.backUp();
  const edited = new TextEncoder().encode((await unpackWorld(backup)).replace('"one":{', '"two":{'));
  await openRun(lee.engine, (await shareRun(kim.engine)).run, simulations);
  const files = {
    'other-learner': backup,
    edited,
    copy: await lee.backUp(),
    'no-run': packWorld(kim.engine.simulation.closed()),
  };
  for (const [practice, file] of Object.entries(files)) {
    expect(await lee.open(file)).toMatchObject({ practice });
    expect(await lee.grade()).toBe('start');
  }
});

test('a sealed backup earns nothing that its run doesn’t', async () => {
  const [first, second] = [await browser(LAB), await browser()];
  const start = first.engine.timeline.log.moment;
  await first.touch('one');
  const from = { ...start, branch: { ...start.branch, release: '0.8.0' } };
  await first.engine.replace(first.engine.simulation.closed(), 'import', { from });
  expect(await second.open(await first.backUp())).toMatchObject({ practice: null });
  expect(await second.grade()).toBe('unverified');
});

test('an exam counts from a backup only once it is finished, and never ends another attempt', async () => {
  const exam = labWith('minutes: 10\ngradeAfterRestart: true');
  const [first, second, sitting] = [await browser(exam), await browser(), await browser(exam)];
  await first.touch('one');
  const unfinished = await first.backUp();
  await finish(first.engine);
  const finished = await first.backUp();
  expect(await first.open(unfinished)).toMatchObject({ practice: 'unfinished-exam' });
  await vi.waitUntil(() => sitting.engine.examClock.endsAt, 60_000);
  expect(await sitting.open(finished)).toMatchObject({ practice: 'other-exam' });
  expect(await second.open(finished)).toMatchObject({ practice: null });
  expect(await second.grade(exam)).toBe(1);
});

test('work that a backup replaces doesn’t become its learner’s', async () => {
  const [kim, unnamed, fresh] = [await browser(LAB, 'Kim'), await browser(LAB), await browser(LAB)];
  await kim.touch('one');
  await unnamed.touch('two');
  for (const each of [unnamed, fresh]) await each.open(await kim.backUp());
  expect(unnamed.engine.persistence.learner).toBeUndefined();
  expect(fresh.engine.persistence.learner).toBe(kim.engine.persistence.learner);
});
