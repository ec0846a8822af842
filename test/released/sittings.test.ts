import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readGradebookBackup } from '../../src/classroom/gradebook/backup';
import { rulesOf } from '../../src/classroom/sittings/changes';
import { countedVersion } from '../../src/classroom/sittings/sitting';
import { localGrader } from '../../src/cli/grade/graders';
import { servedClass } from '../integration/grades/served-class';

const bytesOf = (name: string) => readFileSync(`test/released/1.2.0/${name}`);

async function fromClassFile() {
  const { client, store } = await servedClass(localGrader(), gunzipSync(bytesOf('class.db.gz')));
  return client(store.secret);
}

async function fromBackup() {
  const { client, store } = await servedClass(localGrader());
  const instructor = client(store.secret);
  for (const [key, value] of readGradebookBackup(bytesOf('backup.json')).entries)
    await instructor.saveEntry(key, value);
  return instructor;
}

test.each([
  ['class file', fromClassFile],
  ['backup', fromBackup],
])('a %s of 1.2.0 keeps its exams’ rules, sittings and input', async (_form, open) => {
  const instructor = await open();
  const { exams } = await instructor.examsOverview();
  const own = exams.find(({ lab }) => lab === 'three-files')!;
  const drawn = exams.find(({ lab }) => lab === 'exam-set-2-5-30-0')!;

  expect(own.sittings).toMatchObject([
    { name: 'Student A', isReopened: true, chosen: { length: 30 }, branches: [{ onTime: 20, length: 30 }] },
    { name: 'Student B', stopped: { by: 'instructor' }, branches: [{ length: 13 }, { inherited: 13, length: 27 }] },
  ]);
  expect(drawn.sittings).toMatchObject([{ name: 'Student A', stopped: { by: 'student' } }]);

  const sitting = drawn.sittings[0]!;
  expect(rulesOf(own.changes, sitting.student)).toMatchObject({
    settings: { sittings: 2, minutes: 40, opensAt: Date.UTC(2025, 0), closesAt: own.sittings[1]?.stopped?.at },
    extraMinutes: 10,
    areReviewsReleased: false,
  });
  expect(rulesOf(drawn.changes, sitting.student)).toMatchObject({ granted: 2, areReviewsReleased: true });

  const input = await instructor.sittingInput(sitting.id, countedVersion(sitting));
  expect(JSON.stringify(input)).toContain('pcs constraint location reports prefers seoul1');
});
