import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { PARTS, questionsOf } from '../../src/course/contents';
import { parseProgress } from '../../src/pages/student/course/progress';
import { parseAttempts } from '../../src/pages/student/drills/attempts';
import { seedIn } from '../../src/pages/student/path/rounds';
import { endingOf } from '../../src/pages/student/path/unit-ending';
import { countedItems, tally, unitsOf } from '../../src/pages/student/path/units';
import { parseTaskAttempts } from '../../src/pages/student/tasks/attempts';
import ENDINGS from './1.3.0/unit-endings.json';
import { textOf } from './stored';

const DONE = { met: 1, of: 1, done: true, examPassed: true };
const PASSED = { streak: 1, due: 1, turn: 1, passed: true };
const ROUNDS = ['ownUnit', 'laterUnit'] as const;

test('a last drill that was solved in 1.3.0 stays solved, and is all that its unit’s ending requires', () => {
  const { local } = JSON.parse(textOf('test/released/1.3.0', 'learner.storage.json.br'));
  const unit = PARTS.find(({ title }) => title.en === 'Cluster basics') ?? expect.unreachable();

  const record = {
    progress: parseProgress(local['quorate.course']),
    marks: {},
    attempts: parseAttempts(local['quorate.drills']),
    tasks: parseTaskAttempts(JSON.parse(local['quorate.tasks'])),
    predictions: [],
  };
  const required = endingOf(unit, record, labs).filter(({ isRequired }) => isRequired);

  expect(required).toMatchObject([{ kind: 'drill', isDone: true }]);
});

test.each(ENDINGS)('$title stays finished for whoever did all that 1.3.0 asked', (unit) => {
  const chapters = PARTS.flatMap((part) => part.chapters).filter(({ id }) => unit.chapters.includes(id));
  const cards = Object.fromEntries(chapters.flatMap(questionsOf).map((id) => [id, PASSED]));
  const solved = { isHinted: false, outcome: 'solved' };
  const causes = [{ id: unit.drill, topic: 'agents' }];
  const drill = { ...solved, lab: 'drill-1@1', difficulty: 'beginner', release: '1.3.0', causes };
  const tasks = unit.tasks.flatMap((kind) =>
    ROUNDS.map((round) => ({ ...solved, lab: `task-${kind}-${seedIn(round, 1)}@1`, kind, skill: '' })),
  );

  const record = {
    progress: parseProgress(JSON.stringify({ cards, passedEarlier: [], passedBeforeNew: [] })),
    marks: Object.fromEntries(['first-cluster', ...unit.labs].map((id) => [id, DONE])),
    attempts: parseAttempts(JSON.stringify([drill])),
    tasks: parseTaskAttempts(tasks),
    predictions: [],
  };
  const today = unitsOf(record, labs).find(({ title }) => title.en === unit.title) ?? expect.unreachable();
  const { done, of } = tally(countedItems(today));

  expect(done).toBeGreaterThan(unit.chapters.length);
  expect(done).toBe(of);
});
