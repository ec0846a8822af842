import { expect, test } from 'vitest';
import { PARTS } from '../../src/course/contents';
import { parseProgress } from '../../src/pages/student/course/progress';
import { parseAttempts } from '../../src/pages/student/drills/attempts';
import { endingOf } from '../../src/pages/student/path/unit-ending';
import { parseTaskAttempts } from '../../src/pages/student/tasks/attempts';
import { textOf } from './stored';

test('a last drill that was solved in 1.3.0 stays solved, and its unit still needs its tasks', () => {
  const { local } = JSON.parse(textOf('test/released/1.3.0', 'learner.storage.json.br'));
  const unit = PARTS.find(({ title }) => title.en === 'Cluster basics') ?? expect.unreachable();

  const ending = endingOf(unit, {
    progress: parseProgress(local['quorate.course']),
    marks: {},
    attempts: parseAttempts(local['quorate.drills']),
    tasks: parseTaskAttempts(JSON.parse(local['quorate.tasks'])),
    predictions: [],
  });

  expect(ending.map(({ isDone }) => isDone)).toEqual([false, false, false, true]);
});
