import { labs } from 'virtual:labs';
import { describe, expect, test } from 'vitest';
import { parseProgress } from '../../src/pages/student/course/progress';
import { parseAttempts } from '../../src/pages/student/drills/attempts';
import { chooseStep } from '../../src/pages/student/next/choose-step';
import { countedItems, tally, unitsOf } from '../../src/pages/student/path/units';
import type { LearnerRecord } from '../../src/pages/student/skills/record';
import { parseTaskAttempts } from '../../src/pages/student/tasks/attempts';
import UNITS from './course-units.json';
import { textOf } from './stored';

const DONE = { met: 1, of: 1, done: true, examPassed: true };
const PASSED = { streak: 1, due: 1, turn: 1, passed: true };

/** What a learner had stored after doing all that one unit of release 1.2.0 asked, and nothing else. */
function recordAfter(unit: (typeof UNITS)[number], cause: string, release?: string): LearnerRecord {
  const cards = Object.fromEntries(unit.questions.map((id) => [id, PASSED]));
  const progress = { chapter: unit.chapters.at(-1), cards, passedEarlier: [], passedBeforeNew: [] };
  const drill = { lab: 'drill-1@1', difficulty: 'beginner', isHinted: false, outcome: 'solved', release };

  return {
    progress: parseProgress(JSON.stringify(progress)),
    marks: Object.fromEntries(['first-cluster', ...unit.labs].map((id) => [id, DONE])),
    attempts: parseAttempts(JSON.stringify([{ ...drill, causes: [{ id: cause, topic: 'agents' }] }])),
    predictions: [],
  };
}

function storedRecord(folder: string, file: string): LearnerRecord {
  const { local } = JSON.parse(textOf(`test/released/${folder}`, file));

  return {
    progress: parseProgress(local['quorate.course'] ?? null),
    marks: {},
    attempts: parseAttempts(local['quorate.drills'] ?? null),
    tasks: parseTaskAttempts(JSON.parse(local['quorate.tasks'] ?? '[]')),
    predictions: [],
  };
}

const itemsOf = (record: LearnerRecord) => unitsOf(record, labs).flatMap(({ items }) => items);
const doneIn = (record: LearnerRecord) => itemsOf(record).flatMap(({ isDone, key }) => (isDone ? key : []));

describe.each(UNITS)('$title', (unit) => {
  test.each([
    ['1.2.0', recordAfter(unit, unit.drill, '1.2.0')],
    ['1.1.0 or earlier', recordAfter(unit, unit.earlierDrill ?? unit.drill)],
  ])('stays finished, with its chapters, for a learner of %s', (_, record) => {
    const today = unitsOf(record, labs).find(({ title }) => title.en === unit.title) ?? expect.unreachable();
    const { done, of } = tally(countedItems(today));

    expect(doneIn(record)).toEqual(expect.arrayContaining(unit.chapters.map((id) => `chapter:${id}`)));
    expect(done).toBe(of);
  });
});

test('progress that was stored in the order of the slides keeps its chapter and answers', () => {
  const stored = { chapter: 'drbd', order: 'slides', cards: { forming: PASSED } };

  expect(parseProgress(JSON.stringify(stored))).toMatchObject({ chapter: 'drbd', cards: { forming: PASSED } });
});

test('a new chapter and its lab are optional only once their unit was ended', () => {
  const services = UNITS.find(({ title }) => title === 'Services') ?? expect.unreachable();

  function requiredAfter(release: string): boolean[] {
    const record = recordAfter(services, services.drill, release);
    const items = itemsOf(record);
    return items.filter(({ key }) => key.endsWith(':own-agent')).map(({ isRequired }) => isRequired);
  }

  expect(requiredAfter('1.2.0')).toEqual([false, false]);
  expect(requiredAfter('1.3.0')).toEqual([true, true]);
});

test('the chapter that moved to the first unit is still offered before the one that builds on it', () => {
  const record = recordAfter(UNITS[0]!, UNITS[0]!.drill, '1.2.0');
  const progress = { ...record.progress, chapter: 'quorum' };

  expect(chooseStep({ ...record, progress }, { labs, now: 0 })?.target.key).toBe('chapter:spof');
});

test.each([
  ['0.1.0', 'course.storage.json', ['chapter:first-cluster']],
  ['1.1.0', 'skills.storage.json', ['task:operation-timing']],
  ['1.1.0', 'gave-up.storage.json.br', []],
  ['1.2.0', 'learner.storage.json.br', []],
])('%s/%s has done what it had done, and gets a next step', (folder, file, done) => {
  const record = storedRecord(folder, file);

  expect(doneIn(record)).toEqual(done);
  expect(chooseStep(record, { labs, now: 0 })).toBeDefined();
});
