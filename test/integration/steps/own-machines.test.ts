// A student goes through a lab with steps, and an instructor grades what they hand in.
import { expect, test, vi } from 'vitest';
import { checkResult } from '../../../src/engine/class/check';
import { type Result, sealed } from '../../../src/engine/class/result';
import type { Run } from '../../../src/engine/class/run';
import { type Portfolio, readPortfolio } from '../../../src/engine/portfolio/file';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { packLegs, unpackLegs } from '../../../src/engine/steps/packed-legs';
import type { Workspace } from '../engine/workspace';
import { NEW_ADDRESS } from './day';
import { goOn, open, reachLastExercise, resultOf } from './student';

const COPY = { ko: '내 머신', en: 'My machines' };

async function grade({ engine }: Workspace, result: Result) {
  const stage = stageOf(engine, simulations);
  return checkResult(result, (await stage.labs.files?.(result.lab)) ?? {}, stage);
}

test("each exercise is graded on the student's machines, and later destruction costs it nothing", async () => {
  const page = await open();
  await reachLastExercise(page);
  await page.type(0, NEW_ADDRESS);
  expect(page.file('node1', '/root/own')).toBe('mine\n');

  const last = await resultOf(page);
  expect(last.run?.start.earlier?.map(({ start }) => start.lab)).toEqual([
    'day--notes--slides',
    'day--notes',
    'day--address--slides',
  ]);
  expect((await grade(page, last)).score).toEqual({ points: 1, of: 1, passed: true });

  await page.enter('lab.open', { lab: 'day--notes' });
  expect((await grade(page, await resultOf(page))).score.passed).toBe(true);
  expect(page.failures).toEqual([]);
});

test.each([
  ['destroyed it', 'pcs resource delete spare'],
  ['changed it without losing a goal', 'pcs property set stonith-timeout=77'],
])('a work file has the result that passed, although the student has %s there and reloaded', async (_, later) => {
  const first = await open();
  await reachLastExercise(first);
  await first.type(0, NEW_ADDRESS);
  await first.ask('lab.exam', null);
  const isKept = async () => (await first.store.read('results'))?.some(({ lab }) => lab === 'day--address');
  await vi.waitUntil(isKept, 30_000);
  await first.type(0, later);
  await first.ask('save', null);
  await first.engine.close();

  const page = await open(first.store);
  const { bytes } = (await page.ask('portfolio', ['collect', { name: 'Kim' }, {}, true])) as { bytes: Uint8Array };
  const { results } = readPortfolio(bytes) as Portfolio;
  const result: Result = JSON.parse(results.findLast(({ lab }) => lab === 'day--address')?.text ?? '');

  expect(JSON.stringify(result.run?.legs)).not.toContain(later);
  expect([result.name, result.run?.start.restored]).toEqual(['Kim', undefined]);
  expect((await grade(page, result)).score.passed).toBe(true);
});

test('a link that is followed while a work file is added leads to the restored step', async () => {
  const first = await open();
  await reachLastExercise(first);
  await first.type(0, 'echo last > own');
  const { bytes } = (await first.ask('portfolio', ['collect', { name: '' }, {}, false])) as { bytes: Uint8Array };

  const page = await open();
  const answered: string[] = [];
  await Promise.all([
    page.ask('portfolio', ['merge', bytes, 'file']).then(() => answered.push('merge')),
    page.ask('lab.open', { lab: 'day', avoidsCheckpoint: true }).then(() => answered.push('link')),
  ]);

  expect(answered).toEqual(['merge', 'link']);
  expect([page.engine.lab, page.file('node1', '/root/own')]).toEqual(['day--address', 'last\n']);
});

test('an exercise begins only after its slides, and not if it is done already', async () => {
  const page = await open();
  expect(await goOn(page, 'day--notes')).toMatchObject([{ kind: 'unfinished', goal: { en: 'The folder exists.' } }]);

  await page.type(0, 'mkdir notes; touch notes/today');
  expect(await goOn(page, 'day--notes')).toMatchObject([{ kind: 'built', goal: { en: 'The note exists.' } }]);
  await expect(goOn(page, 'day--address')).rejects.toThrow("doesn't follow");
  expect(page.engine.lab).toBe('day--notes--slides');

  expect(await goOn(page, 'day--address--slides')).toEqual([]);
  expect(page.engine.lab).toBe('day--address--slides');
});

test.each([
  ['did the exercise beforehand', 'mkdir notes', 'mkdir notes; touch notes/today', /built/],
  ['skipped the slides', 'mkdir notes', 'true', /unfinished/],
])('a result whose earlier work %s is refused', async (_, typed, forged, reason) => {
  const page = await open();
  await page.type(0, typed);
  await goOn(page, 'day--notes');
  await page.type(0, 'mkdir -p notes; touch notes/today');
  const result = await resultOf(page);

  const forge = (legs: string) => packLegs(JSON.parse(JSON.stringify(unpackLegs(legs)).replace(typed, forged)));
  const { start, legs } = result.run as Run;
  const run = {
    start: { ...start, earlier: start.earlier?.map((work) => ({ ...work, legs: forge(work.legs) })) },
    legs,
  };
  await expect(grade(page, sealed({ ...result, run }))).rejects.toThrow(reason);
});

test("taking an earlier service's address fails after a reload too, and the test names that service", async () => {
  const first = await open();
  await reachLastExercise(first);
  await first.ask('save', null);
  await first.engine.close();

  const page = await open(first.store);
  await page.type(0, NEW_ADDRESS);
  const tiles = async () => (await page.ask('lab.exam', null)).tiles?.map(({ name, state }) => [name.en, state]);
  expect(await tiles()).toEqual([['web', 'passed']]);

  await page.type(0, 'pcs resource delete vip; pcs resource create mine IPaddr2 ip=192.168.90.200 --wait');
  const verdicts = await page.engine.labSession.lab?.grade(page.engine.world);
  expect(verdicts?.at(-1)?.reason.en).toBe(
    'web worked when you began, and no longer does. It has lost its address 192.168.90.200.',
  );
});

test('an exercise earns no points while an earlier service is down, and earns them once it is back', async () => {
  const page = await open();
  await reachLastExercise(page);
  await page.type(0, `${NEW_ADDRESS}; pcs resource disable website --wait`);
  expect((await grade(page, await resultOf(page))).score).toEqual({ points: 0, of: 1, passed: false });

  await page.type(0, 'pcs resource enable website --wait');
  expect((await grade(page, await resultOf(page))).score).toEqual({ points: 1, of: 1, passed: true });
});

test('a service that the student had removed before the exercise is not asked for', async () => {
  const page = await open();
  await goOn(page, 'day--address--slides');
  await page.type(0, 'pcs resource delete web; touch plan');
  await goOn(page, 'day--address');
  await page.type(0, NEW_ADDRESS);

  expect((await grade(page, await resultOf(page))).score.passed).toBe(true);
});

test.each([
  ['pcs resource disable web --wait', 'pcs resource enable web', 'web', /is disabled/],
  ['pcs resource disable website --wait', 'pcs resource enable website', 'web', /^website is disabled/],
  ['pcs node standby --all --wait', 'pcs node unstandby --all', 'web', /./],
  ['pcs cluster stop --all', 'pcs cluster start --all --wait', expect.any(String), /not running on any node/],
])('after %s, the exercise names what is down, and begins once it is back', async (down, up, name, reason) => {
  const page = await open();
  await goOn(page, 'day--address--slides');
  await page.type(0, `touch plan; ${down}`);
  expect(await goOn(page, 'day--address')).toEqual([
    {
      kind: 'down',
      goal: { ko: name, en: name },
      reason: { ko: expect.any(String), en: expect.stringMatching(reason) },
    },
  ]);

  await page.type(0, up);
  expect(await goOn(page, 'day--address')).toEqual([]);
});

test('catching up in the open exercise drops the test of the machines that it had', async () => {
  const page = await open();
  await reachLastExercise(page);
  await page.type(0, NEW_ADDRESS);
  await page.ask('lab.exam', null);
  expect(page.engine.persistence.exam?.passed).toBe(true);

  await page.enter('step.catchUp', { lab: 'day--address', name: COPY });
  expect(page.engine.persistence.exam).toBeNull();
});

test('an open editor is named before going on, and a prompt is not', async () => {
  const page = await open();
  await page.type(0, 'true');
  expect(await page.ask('step.running', null)).toEqual([]);

  await page.type(0, 'vi notes');
  expect(await page.ask('step.running', null)).toEqual([{ kind: 'job', machine: 'node1', command: 'vi' }]);
});

test('a link opens the part that was used last, and never a checkpoint', async () => {
  const page = await open();
  const follow = async (lab: string) => {
    await page.enter('lab.open', { lab, avoidsCheckpoint: true });
    return page.engine.lab;
  };

  expect(await follow('day--address')).toBe('day--notes--slides');
  await reachLastExercise(page);
  expect(await follow('day--notes')).toBe('day--notes');

  await page.type(0, 'true');
  await page.enter('chapter.open', { chapter: 'practice-pair' });
  expect(await follow('day')).toBe('day--notes');
});

test('a backup brings back a part in which nothing has been typed yet, on the student’s machines', async () => {
  const first = await open();
  await reachLastExercise(first);
  const { bytes } = (await first.ask('portfolio', ['collect', { name: '', sender: '' }, {}, true])) as {
    bytes: Uint8Array;
  };

  const page = await open();
  await page.enter('portfolio', ['merge', bytes, 'file']);
  await page.enter('lab.open', { lab: 'day', avoidsCheckpoint: true });
  expect(page.engine.lab).toBe('day--address');

  await page.enter('lab.open', { lab: 'day--notes', avoidsCheckpoint: true });
  expect(page.engine.lab).toBe('day--notes');

  await page.enter('lab.open', { lab: 'day--address', avoidsCheckpoint: true });
  expect(page.engine.lab).toBe('day--address');
  expect(page.file('node1', '/root/own')).toBe('mine\n');
  expect(page.engine.persistence.progress.marks['day--notes']?.done).toBe(true);
});

test('a part that was begun again on other machines is not taken for work that this computer has', async () => {
  const fileOf = async (page: Workspace) =>
    ((await page.ask('portfolio', ['collect', { name: 'Kim' }, {}, true])) as { bytes: Uint8Array }).bytes;
  const home = await open();
  await home.type(0, 'mkdir notes');
  await goOn(home, 'day--notes');
  const school = await open();
  await school.enter('portfolio', ['merge', await fileOf(home), 'file']);

  await home.enter('lab.open', { lab: 'day--notes--slides' });
  await home.type(0, 'touch own');
  await goOn(home, 'day--notes');

  expect(await school.enter('portfolio', ['merge', await fileOf(home), 'file'])).toContainEqual(
    expect.objectContaining({ lab: 'day--notes', outcome: 'conflict' }),
  );
});

test('a part’s start is stored as its difference, and comes back whole from the browser and from a work file', async () => {
  const first = await open();
  await reachLastExercise(first);
  await first.type(0, 'echo more >> own');
  await first.type(0, 'rm plan');
  await first.ask('save', null);
  const { bytes } = (await first.ask('portfolio', ['collect', { name: '', sender: '' }, {}, true])) as {
    bytes: Uint8Array;
  };
  await first.engine.close();
  const begun = JSON.stringify(first.engine.world.lab?.begun);
  expect((await first.store.read('current'))?.length).toBeLessThan(1.1 * begun.length);

  const restored = await open();
  await restored.enter('portfolio', ['merge', bytes, 'file']);
  for (const page of [await open(first.store), restored]) {
    expect(JSON.stringify(page.engine.world.lab?.begun)).toBe(begun);
    await page.enter('undo', null);
    expect(page.file('node1', '/root/plan')).toBe('');
    expect(JSON.stringify(page.engine.world.lab?.begun)).toBe(begun);
  }
});

test("starting a step over returns to the student's machines, and catching up keeps them as a cluster", async () => {
  const page = await open();
  await reachLastExercise(page);
  await page.type(0, 'echo later > own');
  await page.enter('reset', null);
  expect(page.file('node1', '/root/own')).toBe('mine\n');

  await page.enter('step.catchUp', { lab: 'day--address', name: COPY });
  expect(page.file('node1', '/root/own')).toBeUndefined();
  expect(page.file('node1', '/root/notes/today')).toBe('');
  await page.type(0, NEW_ADDRESS);
  const result = await resultOf(page);
  expect(result.run?.start.earlier).toBeUndefined();
  expect((await grade(page, result)).score.passed).toBe(true);

  const copy = page.engine.persistence.clusters.own.find(({ name }) => name.en === COPY.en);
  await page.enter('cluster.switch', { id: copy?.id ?? '' });
  expect(page.file('node1', '/root/own')).toBe('mine\n');
});
