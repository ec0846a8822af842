import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { builtInCauses } from '../../drills/library';
import { labOfCode } from '../../drills/link';
import { TOPIC_IDS } from '../../drills/topics';
import type { LabFiles } from '../../lab/format/files';
import { jsonSchemaOf } from '../../lab/format/json-schema';
import { packZip } from '../../lab/format/pack';
import { readLab } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import { asTranslated } from '../../text/translated';
import { drillActivity } from './drill-activity';
import { ownLabsOf, syllabusFiles } from './files';
import { activitiesOf } from './model';
import { syllabusFilesOf, syllabusLink, syllabusOfLink } from './pack';
import { readSyllabus } from './read';
import { syllabusSchema } from './schema';
import { syllabusForStudents } from './student-edition';

const EXAMPLE = /```yaml\n(.*)```/s.exec(readFileSync('docs/instructors/course.md', 'utf8').replaceAll('\r', ''))![1]!;
const NOTES = {
  'lab.yaml':
    'id: notes\ntitle: 메모\nworld: bare\nmachines: [node1]\ngoals:\n  - {id: one, text: one, checks: [{probe: {machine: node1, run: test -f one}, otherwise: missing}]}\n',
  'en.md': '# Notes',
  'solution.sh': 'node1# touch one\n',
};
const course = (text = EXAMPLE) => syllabusFiles(text, new Map([['notes', NOTES]]));
const read = (files: LabFiles) => readSyllabus(files, [{ id: 'first-cluster', title: asTranslated('First') }]);

test("the manual's example has activities with the ids of their results", () => {
  const activities = activitiesOf(read(course()));
  expect(activities).toMatchObject([
    { kind: 'chapter', id: 'quorum' },
    { kind: 'lab', id: 'first-cluster', mode: 'challenge' },
    { kind: 'lab', id: 'notes', title: { en: '메모' }, files: NOTES },
    { kind: 'drills' },
  ]);
  const drills = activities.find((activity) => activity.kind === 'drills')!;
  expect(readLab(null, labOfCode(drills.code)).id).toBe(drills.id);
  expect(jsonSchemaOf(syllabusSchema, 'en').required).toEqual(['title', 'days']);
});

test('links and zips give the course back, also as Windows and macOS save them', () => {
  expect(syllabusOfLink(`https://example.org/#${syllabusLink(course())}`)).toEqual(course());
  expect(syllabusFilesOf([['course.zip', packZip(course())]])).toEqual(course());
  const zip = zipSync({
    '과정\\Course.yml.txt': Buffer.from(`\ufeff${EXAMPLE.replaceAll('\n', ' \r\n')}`, 'utf16le'),
    '과정\\labs\\notes.zip': packZip(NOTES),
    '__MACOSX/._course.yaml': strToU8('\0'),
  });
  expect(read(syllabusFilesOf([['과정.zip', zip]])).days).toEqual(read(course()).days);
  expect(() => syllabusOfLink(syllabusLink(course()).slice(0, 200))).toThrow('cut short');
  expect(() => syllabusFilesOf([['notes.zip', packZip(NOTES)]])).toThrow('there is no course file');
});

test("students get no solutions or unlisted labs, and the instructor's lab grades their results", () => {
  const files = syllabusForStudents({ ...course(), 'labs/exam/lab.yaml': 'id: exam' });
  expect(Object.keys(files).sort()).toEqual(['course.yaml', 'labs/notes/en.md', 'labs/notes/lab.yaml']);
  expect(labRevision(ownLabsOf(files).get('notes')!)).toBe(labRevision(NOTES));
  expect(syllabusForStudents(files)).toEqual(files);
});

test.each([
  ['chapter: quorum', 'chapter: qorum', /^course.yaml:6: .*qorum.*→.*quorum/],
  ['lab: first-cluster', 'lab: frist-cluster', /^course.yaml:7: .*→.*first-cluster/],
  ['lab: notes', 'lab: monday', /^course.yaml:10: .*labs\/monday\//],
  ['lab: notes', 'lab: first-cluster', /^course.yaml:10: .*already in the course/],
  ['title: Basics', 'title: 2027', /^course.yaml:4: .*2027.*→.*quot/],
  ['drills:', 'drill:', /^course.yaml:12: .*→.*drills/],
  ['    activities', '\tactivities', /^course.yaml:\d: .*tab/],
])('a mistake is reported with its line and remedy: %s as %s', (right, wrong, message) => {
  expect(() => read(course(EXAMPLE.replace(right, wrong)))).toThrow(message);
});

test.each(TOPIC_IDS)('a drill set on %s that names no edition has causes to draw from', (drills) => {
  const edition = Number(drillActivity({ drills }).id.split('-')[2]);
  expect(builtInCauses(edition).map(({ topic }) => topic)).toContain(drills);
});
