import { expect, test } from 'vitest';
import { COURSE } from '../../../src/classroom/gradebook/entries';
import { gradeBackup } from '../../../src/cli/grade/gradebook';
import { localGrader } from '../../../src/cli/grade/graders';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import { sittingResult } from '../../../src/engine/sittings/result';
import { Catalogue } from '../../../src/lab/catalogue';
import { labFiles } from '../classroom/computer';

async function resultFor(lab: string) {
  const result = await sittingResult({ id: 'S1', seed: 1, entries: [], endedAt: 0 }, labFiles(lab), {
    name: 'Student A',
  });
  return { source: lab, text: JSON.stringify(result) };
}

test('practice work adds no column and fails no grading, while a missing lab still does', async () => {
  const course = syllabusFiles(JSON.stringify({ title: 'Course', days: [{ activities: [] }] }), new Map());
  const results = await Promise.all(
    ['task-2-add-node-7', 'exam-2-7-30-0', 'drill-7-k3f9a2', 'forgotten'].map(resultFor),
  );
  const { gradebook, counted } = await gradeBackup(
    { entries: [[COURSE, JSON.stringify(course)]], labs: [], results },
    { regrade: false },
    [],
    [localGrader()],
    new Catalogue({ labs: [], read: async () => ({}) }),
  );

  expect(gradebook.columns.map(({ id }) => id)).toEqual(['forgotten']);
  expect(counted.map(({ source }) => source)).toEqual(['forgotten']);
});
