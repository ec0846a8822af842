import { expect, onTestFinished, test } from 'vitest';
import { linkedLab } from '../../../src/drills/linked-lab';
import { labOfStudent } from '../../../src/drills/student-lab';
import type { ExplainOrder } from '../../../src/engine/explain/order';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { showHint } from '../../../src/engine/labs/attempt';
import { finish } from '../../../src/engine/labs/finish';
import { seedOf } from '../../../src/engine/labs/lab-switching';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { causesOfGoal, WORK_HINTS } from '../../../src/lab/grading/hint';
import { openSession } from './session';

const PATIENT = { timeout: 240_000 };

test('an exam is searched only once it is over, and the goal that was asked for last goes first', PATIENT, async () => {
  const orders: ExplainOrder[] = [];
  const { engine } = await openSession('mock-exam', (order) => orders.push(order));
  onTestFinished(() => engine.close());
  const [first = '', second = ''] = engine.labSession.lab?.goals.map(({ id }) => causesOfGoal(id)) ?? [];

  expect(await showHint(engine, first, 1)).toBeNull();
  expect(await showHint(engine, WORK_HINTS, 1)).toBeNull();
  expect(orders).toEqual([]);

  await finish(engine);
  const failing = showHint(engine, first, 1);
  await expect.poll(() => orders, PATIENT).toHaveLength(1);
  const opened = showHint(engine, second, 1);
  const pending = () => publicViewOf(engine).lab?.hints.filter(({ progress }) => progress);
  await expect.poll(pending, PATIENT).toHaveLength(2);

  engine.explainer?.receive(2, { explanation: null, isFinal: true });
  expect((await opened)?.text.en).toContain('No cause was found');

  const [one, two] = engine.labSession.lab?.goals.map(({ id }) => ({ goal: id })) ?? [];
  expect(orders.map(({ search }) => search?.question)).toEqual([one, two, one]);

  engine.explainer?.receive(3, { error: 'the worker crashed' });
  expect(await failing).toMatchObject({ hasFailed: true });
  expect(pending()).toEqual([]);
});

test('the cards of finished work come back after a reload, without a search', PATIENT, async () => {
  const store = memoryStore();
  const { engine, type } = await openSession('mock-exam', () => {}, store);
  const goals = engine.labSession.lab?.goals.slice(0, 2) ?? [];
  await type('node1', 'touch before\r');
  await finish(engine);

  for (const [at, { id, text: title }] of goals.entries()) {
    const asked = showHint(engine, causesOfGoal(id), 1);
    await expect.poll(() => publicViewOf(engine).lab?.hints.at(-1)?.progress, PATIENT).toBeDefined();
    engine.explainer?.receive(at + 1, {
      explanation: {
        subject: { kind: 'goal', id, title },
        seen: title,
        cause: null,
        cards: [{ kind: 'unknown', title, lines: [] }],
        trials: [],
        replays: 1,
      },
      isFinal: true,
    });
    await asked;
  }
  await type('node1', 'touch after\r');
  await engine.persistence.flush(engine.lab);
  await engine.close();

  const { engine: reloaded } = await openSession('mock-exam', () => expect.unreachable('it searches again'), store);
  onTestFinished(() => reloaded.close());
  await showHint(reloaded, causesOfGoal(goals[0]?.id ?? ''), 1);

  const cards = publicViewOf(reloaded).lab?.hints.flatMap((hint) => hint.cards ?? []);
  expect(cards?.map(({ title }) => title)).toEqual([goals[0]?.text, goals[1]?.text]);
});

test('a class’s exam names the line that was graded, but neither gives nor stores a repair', PATIENT, async () => {
  const { engine, type } = await openSession(
    await labOfStudent(await linkedLab('exam-set-1-5-30-2'), seedOf('김민준')),
  );
  onTestFinished(() => engine.close());
  const line = 'pcs resource update website op monitor interval=80s timeout=30s --wait';

  await type('busan1', `${line}\r`);
  await finish(engine);
  await type('busan1', `${line.replace('80s', '8s')}\r`);

  const hint = await showHint(engine, causesOfGoal('task-operation-timing'), 2);
  expect(hint).toMatchObject({ step: 1, steps: 2, type: null });
  expect(hint?.cards?.[0]?.lines).toMatchObject([{ text: line }]);
  expect(hint?.cards?.[0]?.repair).toBeUndefined();
  expect(hint?.lines).toMatchObject([{ word: 'interval=80s' }]);
  expect(JSON.stringify(hint)).not.toMatch(/Try |(the|to) repair|interval=(?!80s)/i);

  const stored = () => engine.options.store.read('causes');
  await expect.poll(stored).toMatchObject([{ isFinal: true, explanation: { cards: hint?.cards } }]);
  expect(JSON.stringify(await stored())).not.toMatch(/Try |repair|interval=(?!80s)/i);
});

test('a cause stays while its repair is typed, and goes once the changed work is tested', PATIENT, async () => {
  const { engine, type } = await openSession('first-cluster', () => {});
  onTestFinished(() => engine.close());
  const hints = () => publicViewOf(engine).lab?.hints ?? [];
  const failTest = () => engine.recordExam({ passed: false, faults: [] });

  const asked = showHint(engine, causesOfGoal(engine.labSession.lab?.goals[0]?.id ?? ''), 1);
  await expect.poll(() => hints().at(-1)?.progress, PATIENT).toBeDefined();
  engine.explainer?.receive(1, { explanation: null, isFinal: true });
  await asked;

  failTest();
  expect(hints()).toHaveLength(2);

  await type('node1', 'touch changed\r');
  expect(hints().at(-1)).toMatchObject({ step: 1, isStale: true });

  failTest();
  expect(hints()).toEqual([]);
});
