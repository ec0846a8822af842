import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { realWallClock } from '../../../engine/clock/wall-clock';
import { Engine } from '../../../engine/engine';
import { ImportedLabs } from '../../../engine/persistence/imported-labs';
import { memoryStore } from '../../../engine/persistence/stores';
import { answerPortfolio } from '../../../engine/portfolio/requests';
import { fakeFactory, fakeLabs } from '../../../engine/testing';
import { studentSeed } from '../../../lab/format/variables';
import { chooseMode } from '../../shared/state/lab-modes';
import { usePredictions } from '../../shared/state/predictions';
import { LimitedStorage } from '../../shared/state/testing';
import { screens } from '../../shared/terminals/screens';
import { recordMark } from '../course/progress';
import { beginAttempt } from '../drills/attempts';
import { keepPlace } from '../lab/steps/place';
import { addPractised } from '../lab/steps/practised';
import { addTaskAttempts } from '../tasks/attempts';
import { handOverTo } from './hand-over';
import { clearAnswers, clearLearnerState, learnerState, mergePageState } from './page-state';

let labs: ImportedLabs;
let storage: LimitedStorage;

vi.mock('../portfolio/work', () => ({
  askPortfolio: (...request: unknown[]) => answerPortfolio(labs, fakeFactory, request),
}));
vi.mock('../../shared/state/entry', () => ({ prepareWorld: (change: () => unknown) => change() }));
vi.mock('../../shared/terminals/machine-terminal', () => ({}));

beforeEach(async () => {
  storage = new LimitedStorage();
  vi.stubGlobal('localStorage', storage);
  clearLearnerState();

  const store = memoryStore();
  const options = { factory: fakeFactory, labs: fakeLabs, store, world: 'fake' };
  labs = new ImportedLabs(new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} }), store);
  await labs.engine.start(null, false);
  await handOverTo('Student A');
});

afterEach(() => labs.engine.close());

const progress = async () => ({ page: await learnerState(), marks: labs.engine.persistence.progress.marks });

/** Leaves `trace` in everything that a learner has. */
function work(trace: string) {
  recordMark(trace, true);
  beginAttempt({ lab: trace, difficulty: 'beginner', causes: [] });
  addTaskAttempts([{ lab: trace, kind: 'capacity', skill: 'placement', isHinted: false, outcome: 'solved' }]);
  usePredictions.setState(({ marks }) => ({ marks: [...marks, { fenced: true }] }));
  chooseMode(trace, 'challenge');
  addPractised([[trace, 'names']]);
  keepPlace('names', { guesses: { '1 0': trace }, drafts: {} });
  labs.engine.persistence.progress.amend(trace, { done: true });

  return progress();
}

test.each([
  ['room', Infinity],
  ['no room', 0],
])('two students alternate with %s in local storage, and each has only their own', async (_, room) => {
  const empty = await progress();
  const ofA = await work('trace-a');
  storage.leaveRoom(room);

  await handOverTo('Student B');
  expect(await progress()).toEqual(empty);
  expect(JSON.stringify(storage)).not.toContain('trace-a');
  const ofB = await work('trace-b');

  await handOverTo('Student A');
  expect(await progress()).toEqual(ofA);
  await handOverTo('Student B');
  expect(await progress()).toEqual(ofB);
});

test('the next student finds no screens', async () => {
  screens.save('names', 'node1', 'typed');
  await handOverTo('Student B');

  expect(screens.load('names', 'node1')).toBeNull();
});

test('progress that no longer fits into local storage is kept until it does', async () => {
  const ofA = await work('trace-a');
  await handOverTo('Student B');
  storage.leaveRoom(0);
  await handOverTo('Student A');

  // As a reload does to what was only in memory.
  clearLearnerState();
  await handOverTo('Student B');
  storage.leaveRoom(Infinity);
  await handOverTo('Student A');
  expect(await progress()).toEqual(ofA);
});

test('with a full disk, the next student is refused and nothing is cleared', async () => {
  const ofA = await work('trace-a');
  vi.spyOn(labs.store, 'write').mockRejectedValue(new DOMException('full', 'QuotaExceededError'));

  await expect(handOverTo('Student B')).rejects.toThrow('no room');
  expect(await progress()).toEqual(ofA);
  expect(storage.getItem('quorate.last-member')).toBe('Student A');
});

test('progress that 1.2.0 put aside comes back, and leaves local storage', async () => {
  const key = `quorate.progress-of.${studentSeed('Student B')}`;
  const earlier = { page: { modes: { names: 'challenge' } }, marks: { names: { met: 1, of: 1, done: true } } };
  storage.setItem(key, JSON.stringify(earlier));

  await handOverTo('Student B');
  expect(await progress()).toMatchObject(earlier);
  expect(storage.getItem(key)).toBeNull();
});

test('answers that were forgotten stay so, and the choices remain', async () => {
  await work('trace-a');
  for (const name of ['Student B', 'Student A']) await handOverTo(name);
  clearAnswers();
  for (const name of ['Student B', 'Student A']) await handOverTo(name);

  expect(await learnerState()).toMatchObject({
    drills: [],
    tasks: [],
    predictions: [],
    modes: { 'trace-a': 'challenge' },
  });
});

test('an invalid field of a file is dropped without losing the others', async () => {
  await mergePageState({ predictions: 'many', course: null, modes: { names: 'challenge' } });

  expect(await learnerState()).toMatchObject({ predictions: [], modes: { names: 'challenge' } });
});
