import { expect, test } from 'vitest';
import { activitiesOf } from '../../../course/syllabus/model';
import { parseSyllabus, readSyllabus } from '../../../course/syllabus/read';
import { syllabusForStudents } from '../../../course/syllabus/student-edition';
import { EDITION } from '../../../drills/edition';
import { SET_FILE } from '../../../drills/lab-files';
import { addActivity, addOwnLab, appendCourse, edited, withSeparateLabs } from './draft';
import { findSimilarLab, labsOf, separateId } from './lab-identity';

const courseWith = (entry: string) => ({ 'course.yaml': `title: A\ndays: [{activities: [${entry}]}]` });

test("a new drill set has the newest causes, and an older course's sets stay the same", () => {
  const files = edited(courseWith('{drills: fencing}'), (draft) => addActivity(draft, 0, { drills: 'quorum' }));

  expect(activitiesOf(readSyllabus(syllabusForStudents(files), [])).map(({ id }) => id)).toEqual([
    'drill-set-3-1-fencing-beginner',
    `drill-set-${EDITION}-1-quorum-beginner`,
  ]);
});

test('only a course with a secret exam gets format 2, which 1.2.0 refuses', () => {
  const withExam = (set: object) =>
    edited(courseWith('{chapter: quorum}'), (draft) =>
      addOwnLab(draft, 0, 'midterm', { 'lab.yaml': 'id: midterm', [SET_FILE]: JSON.stringify(set) }),
    );

  const secret = withExam({ secret: '0'.repeat(32) });
  const removed = edited(secret, ({ file }) => file.days[0]?.activities.pop());

  expect(parseSyllabus(secret).file.format).toBe(2);
  expect(parseSyllabus(removed).file.format).toBeUndefined();
  expect(parseSyllabus(withExam({})).file.format).toBeUndefined();
});

test('an edition that this release lacks is refused with its line', () => {
  expect(() => readSyllabus(courseWith(`{drills: any, edition: ${EDITION + 1}}`), [])).toThrow(/^course.yaml:2: /);
});

test('an appended course brings its days and its labs, and lists none twice', () => {
  const lab = (folder: string, id: string, title: string) => ({
    [`labs/${folder}/lab.yaml`]: `{id: ${id}, title: ${title}}`,
  });
  const today = { ...courseWith('{lab: one}, {drills: fencing}'), ...lab('one', 'first', 'Old') };
  const tomorrow = {
    ...courseWith('{lab: one}, {lab: again}, {drills: fencing}, {chapter: quorum}'),
    ...lab('one', 'second', 'Second'),
    ...lab('again', 'first', 'Corrected'),
  };
  const files = edited(today, (draft) => appendCourse(draft, readSyllabus(today, []), readSyllabus(tomorrow, [])));

  expect(readSyllabus(files, []).days).toMatchObject([
    { activities: [{ id: 'first', title: { en: 'Corrected' } }, { kind: 'drills' }] },
    { activities: [{ id: 'second' }, { id: 'quorum' }] },
  ]);
});

const exercise = (title: string) => ({ 'lab.yaml': `id: my-lab\ntitle: ${title}\n` });
const courseOfExercise = (title: string) =>
  readSyllabus({ ...courseWith('{lab: one}'), 'labs/one/lab.yaml': exercise(title)['lab.yaml'] }, []);

test('a second exercise with the same id is added beside the first, and its correction is matched by title', () => {
  const course = courseOfExercise('DNS');
  const id = separateId('my-lab', exercise('NFS'), labsOf(course));
  const files = edited(course.files, (draft) => addOwnLab(draft, 0, id, exercise('NFS')));
  const labs = labsOf(readSyllabus(files, []));

  expect(labs.map(({ title }) => title.en)).toEqual(['DNS', 'NFS']);
  expect(findSimilarLab({ id: 'my-lab', title: { en: 'NFS', ko: 'NFS' } }, labs)?.id).toBe(id);
});

test('a replaced lab keeps its place, whatever its folder is called', () => {
  const files = edited(courseOfExercise('DNS').files, (draft) => addOwnLab(draft, 0, 'my-lab', exercise('BIND')));

  expect(labsOf(readSyllabus(files, []))).toMatchObject([{ id: 'my-lab', title: { en: 'BIND' } }]);
});

test('an appended course can keep its own lab of the same id', () => {
  const course = courseOfExercise('DNS');
  const added = readSyllabus(withSeparateLabs(courseOfExercise('NFS'), ['my-lab'], labsOf(course)), []);
  const files = edited(course.files, (draft) => appendCourse(draft, course, added));

  expect(labsOf(readSyllabus(files, [])).map(({ title }) => title.en)).toEqual(['DNS', 'NFS']);
});
