import { expect, test } from 'vitest';
import { activitiesOf } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { syllabusForStudents } from '../../../course/syllabus/student-edition';
import { EDITION } from '../../../drills/edition';
import { addActivity, appendCourse, edited } from './draft';

const courseWith = (entry: string) => ({ 'course.yaml': `title: A\ndays: [{activities: [${entry}]}]` });

test("a new drill set has the newest causes, and an older course's sets stay the same", () => {
  const files = edited(courseWith('{drills: fencing}'), (draft) => addActivity(draft, 0, { drills: 'quorum' }));

  expect(activitiesOf(readSyllabus(syllabusForStudents(files), [])).map(({ id }) => id)).toEqual([
    'drill-set-3-1-fencing-beginner',
    `drill-set-${EDITION}-1-quorum-beginner`,
  ]);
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
