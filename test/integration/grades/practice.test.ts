import { expect, test } from 'vitest';
import { COURSE } from '../../../src/classroom/gradebook/entries';
import { gradeBackup } from '../../../src/cli/grade/gradebook';
import { localGrader } from '../../../src/cli/grade/graders';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import { chooseDrill } from '../../../src/drills/choose';
import { labIdOfDrill } from '../../../src/drills/code';
import { builtInCauses } from '../../../src/drills/library';
import { codeOfTask } from '../../../src/drills/tasks/code';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { sittingResult } from '../../../src/engine/sittings/result';
import { Catalogue } from '../../../src/lab/catalogue';
import { labFiles } from '../classroom/computer';
import { defined } from '../classroom/defined';

async function resultFor(lab: string) {
  const result = await sittingResult({ id: 'S1', seed: 1, entries: [], endedAt: 0 }, labFiles(lab), {
    name: 'Student A',
  });
  return { source: lab, text: JSON.stringify(result) };
}

test('practice work adds no column and fails no grading, while a missing lab still does', async () => {
  const course = syllabusFiles(JSON.stringify({ title: 'Course', days: [{ activities: [] }] }), new Map());
  const drill = labIdOfDrill(chooseDrill(builtInCauses(), { seed: 7 }));
  const practice = [codeOfTask(defined(builtInKinds(2)[0]).id, 7, 2), 'exam-2-7-30-0', drill];
  const missing = ['drill-1-quorum', 'exam-2026-10-15-final', 'exam-set-2-7-30-0', 'forgotten', 'task-week-1'];
  const results = await Promise.all([...practice, ...missing].map(resultFor));
  const { gradebook, counted } = await gradeBackup(
    { entries: [[COURSE, JSON.stringify(course)]], labs: [], results },
    { regrade: false },
    [],
    [localGrader()],
    new Catalogue({ labs: [], read: async () => ({}) }),
  );

  expect(gradebook.columns.map(({ id }) => id)).toEqual(missing);
  expect(counted.map(({ source }) => source)).toEqual(missing);
});
