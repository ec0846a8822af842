import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { syllabusFiles } from '../../../course/syllabus/files';
import { RELEASE } from '../../../kernel/release';
import { unpackZip } from '../../../lab/format/pack';
import { HANDOUT } from '../../gradebook/entries';
import { classClient } from '../../live/client';
import { openClassFile } from '../database';
import { classRoutes } from '../routes';
import { upgradeClass } from '../schema';
import { ClassStore } from '../store';
import { Exams } from './exams';
import { PaperPool } from './papers/paper-pool';

const released = (name: string) => readFileSync(`test/released/1.1.0/${name}`);

test('a class of 1.1.0 keeps its contents, and an exam that was running there still counts', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'class.db'), gunzipSync(released('class.db.gz')));
  const file = openClassFile(join(folder, 'class.db'));
  onTestFinished(() => file.close());

  const store = new ClassStore(file);
  const { id, name, code } = store.members()[0]!;
  const result = { ...JSON.parse(String(released('exam.result.json'))), name, sender: id };
  const plan = 'title: Course\ndays: [{activities: [{lab: exam}]}]';
  store.saveEntry(
    HANDOUT,
    JSON.stringify(syllabusFiles(plan, new Map([['exam', unpackZip(released('exam.zip'), 'exam.zip')]]))),
  );
  store.parts.save(id, { kind: 'run', lab: result.run.start.lab, device: 'a', sequence: 1, base: 0 }, Uint8Array.of(1));

  const contents = () =>
    ['class', 'students', 'results', 'entries', 'parts', 'admissions'].map((table) =>
      file.all(`SELECT * FROM ${table}`),
    );
  const before = contents();
  upgradeClass(file);
  expect(contents()).toEqual(before);

  // No page opens the papers, so their machines aren't set up.
  const routes = classRoutes(
    store,
    () => [],
    undefined,
    new Exams(store, undefined, new PaperPool([async () => ({})])),
  );
  const student = classClient('http://127.0.0.1/', code, async (request) => routes.fetch(request));
  expect((await student.exams()).exams).toMatchObject([{ lab: result.lab, minutes: 30, isBegunEarlier: true }]);

  const { results } = store.latest();
  const text = JSON.stringify(result);
  await student.handIn(text);
  await student.handIn(text.replaceAll('1.1.0', RELEASE));
  expect(store.resultsAfter(results)).toMatchObject([{ text }]);
  expect((await student.openSitting({ lab: result.lab, number: 1, branch: 'a' })).paper.id).toBe(result.lab);
});
