import { expect, test } from 'vitest';
import { paperForReview } from '../../../src/classroom/server/exams/papers/draw-paper';
import { secretExam } from '../../../src/classroom/sittings/new-exam';
import { labCatalogue } from '../../../src/cli/labs';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import { syllabusForStudents } from '../../../src/course/syllabus/student-edition';
import { linkedLab } from '../../../src/drills/linked-lab';
import { labOfStudent } from '../../../src/drills/student-lab';
import { sealedEdition } from '../../../src/engine/sittings/sealed-edition';
import { readLab } from '../../../src/lab/format/read-lab';
import { sittingKey } from '../../../src/lab/format/sitting-key';
import { labWorld } from '../../../src/lab/worlds/lab-world';

const SEED = 1_234_567_891;
const KEY = sittingKey('exam', 'S1');
const KEYS = { id: 'class-exam-1', seed: 77, secret: '5ec2e7'.padEnd(32, '0') };

const catalogue = labCatalogue();
const find = (id: string) => catalogue.lab(id);
const drawn = secretExam(KEYS, { minutes: 30, skills: [] });

test.each([
  ['a drawn exam', async () => drawn],
  ['a drill', () => linkedLab('set-3-1-fencing-beginner')],
  ['a built-in exam', () => catalogue.files('mock-exam')],
])(
  '%s is sealed with the start that grading builds, and without its set-up or answers',
  async (_kind, filesOf) => {
    const files = await filesOf();
    const whole = readLab(KEY, await labOfStudent(files, SEED), SEED);
    const sealed = readLab(KEY, await sealedEdition(files, SEED, find));
    expect(sealed).toMatchObject({
      text: whole.text,
      before: null,
      faults: [],
      hints: [],
      repairs: [],
      solutions: [],
      exam: [],
    });

    const start = await labWorld(sealed, 0, find);
    const graded = await labWorld(whole, SEED, find);
    expect(JSON.stringify({ ...start, history: graded.history, lab: graded.lab }) === JSON.stringify(graded)).toBe(
      true,
    );
    expect(JSON.stringify(start).includes(String(SEED))).toBe(false);
    expect(start.history.filter(({ kind }) => kind.startsWith('fault.'))).toEqual([]);
  },
  240_000,
);

test('neither a course’s link nor a review has an exam’s secret', async () => {
  const text = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: KEYS.id }] }] });
  const course = syllabusFiles(text, new Map([[KEYS.id, drawn]]));
  const review = await paperForReview({ paper: { id: KEYS.id, revision: '', files: drawn }, seed: 1 });

  const hasSecret = (value: object) => JSON.stringify(value).includes(KEYS.secret);
  expect([course, syllabusForStudents(course), review].map(hasSecret)).toEqual([true, false, false]);
});
