import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { regradeEntry } from '../../../src/classroom/gradebook/kept-labs';
import { overrideEntry } from '../../../src/classroom/grades/overrides';
import { submissionsInText } from '../../../src/classroom/roster/submissions';
import { localGrader } from '../../../src/cli/grade/graders';
import { sealed } from '../../../src/engine/class/result';
import { momentOf } from '../../../src/engine/class/run';
import { journalBetween } from '../../../src/engine/replay/journal';
import { RELEASE } from '../../../src/kernel/release';
import { gradeMessages } from '../../../src/pages/student/classroom/grade-messages';
import { defined } from '../classroom/defined';
import { rowsOf, servedClass } from './served-class';
import { notesLab, typedResult, typedRun } from './typed-result';

const LAB = notesLab(['one', 'two']);

/** Runs a class in this release, and then loads a next one, which refuses `touch`. */
async function gradeAndUpgrade() {
  const { store, client, handOut, content, grade, exports, told } = await servedClass(localGrader());
  const student = store.join('Student A');
  const text = typedResult(student, LAB, ['one']);
  handOut(LAB);
  await client(student.code).handIn(text);
  const ungraded = content();

  const forger = store.join('Student B');
  await client(forger.code).handIn(typedResult(forger, LAB, ['one'], 'true'));
  await grade();
  const before = { ...(await exports()), told: await told() };

  vi.resetModules();
  vi.doMock(import('../../../src/kernel/release'), async (original) => ({ ...(await original()), RELEASE: '9.0.0' }));
  vi.doMock('../../../src/programs/system/coreutils/touch', () => ({ touch: async () => 1 }));
  const next = await import('./served-class');
  const grader = (await import('../../../src/cli/grade/graders')).localGrader();
  return {
    student,
    text,
    before,
    ungraded,
    graded: content(),
    serve: (file: Uint8Array) => next.servedClass(grader, file),
  };
}

let upgrading: ReturnType<typeof gradeAndUpgrade> | undefined;
const upgraded = () => (upgrading ??= gradeAndUpgrade());

test('an upgrade that refuses a command changes no view or export, and only a regrade lowers the grade', async () => {
  const { serve, graded, before } = await upgraded();
  const { store, grade, exports, told, handOut } = await serve(graded);
  expect(before.told).toMatchObject([{ notes: { points: 1, of: 2 } }, {}]);

  await grade();
  expect({ ...(await exports()), told: await told() }).toEqual(before);

  const pointsAfterGrading = () =>
    grade().then(async () => [(await exports()).csv[0]?.['Notes: Points'], (await told())[0]?.notes?.points]);
  handOut(notesLab(['one', 'two', 'three', 'four']));
  expect(await pointsAfterGrading()).toEqual(['2', 2]);
  store.saveEntry(...regradeEntry('notes', true));
  expect((await pointsAfterGrading())[0]).toBe('');
  const withdrawn = defined((await told())[0]?.notes);
  expect(gradeMessages.en.grade(withdrawn)).toContain('No grade');
  expect(withdrawn.regrade).toMatchObject({ from: { points: 2 }, to: { isUnverified: true } });

  store.saveEntry(...regradeEntry('notes', false));
  expect(await pointsAfterGrading()).toEqual(['2', 2]);
});

test('unconfirmed work shows its claim, which counts once it is accepted, until a result is better', async () => {
  const { serve, ungraded, student } = await upgraded();
  const { store, client, entries, grade, gradebook, exports, told } = await serve(ungraded);
  await grade();
  expect((await exports()).csv).toMatchObject([
    {
      'Notes: Points': '',
      'Notes: Standing': 'Not verified',
      Notes: expect.stringContaining(`It claims 1 / 2. To get its grade, open it in Quorate ${RELEASE}.`),
    },
  ]);

  const row = defined((await gradebook()).rows[0]);
  const to = row.cells[0]?.best.submission.recorded?.score;
  store.saveEntry(
    ...overrideEntry(entries(), row.student, { lab: 'notes', at: 1, to, isMinimum: true, reason: 'Read it' }),
  );
  await grade();
  expect(await told()).toMatchObject([{ notes: { points: 1, change: { reason: 'Read it' } } }]);

  await client(student.code).handIn(typedResult(student, LAB, ['one', 'two'], 'echo > one > two'));
  await grade();
  expect(await told()).toEqual([{ notes: { points: 2, of: 2, passed: true, isRecorded: true } }]);
});

test('a sitting that is first graded after an upgrade is left open, unless it earns every point', async () => {
  const exam = notesLab(['one', 'two'], { minutes: 30, gradeAfterRestart: true });
  const { store, client, handOut, grade, exports } = await (await upgraded()).serve(new Uint8Array());
  handOut(exam);
  for (const [name, line] of Object.entries({ 'Student A': 'touch one two', 'Student B': 'echo > one > two' })) {
    const page = client(store.join(name).code);
    const { sitting } = await page.openSitting({ lab: 'notes', number: 1, branch: 'a' });
    const entries = journalBetween(null, momentOf(typedRun(exam, line)));
    await page.sendInput(sitting.id, { branch: 'a', from: 0, entries, isFinal: true });
  }

  await grade();
  const { csv, byLab, sittings } = await exports();
  expect(csv).toMatchObject([{ 'Notes: Points': '', 'Notes: Standing': 'Not verified' }, { 'Notes: Points': '2' }]);
  expect(sittings[0]?.Notes).not.toContain('Not graded yet');
  for (const rows of [csv, byLab, sittings])
    expect(rows.map(({ Notes }) => Notes?.includes('The replay gives 0 / 2.'))).toEqual([true, false]);
});

test('a student’s file can neither bring a record nor borrow one', async () => {
  const { serve, graded, text } = await upgraded();
  const { entries, gradebook, exports } = await serve(graded);
  const { verified, label } = defined((await gradebook()).rows[0]?.cells[0]).best.submission;
  const forged = sealed({
    ...JSON.parse(text),
    name: 'Student C',
    sender: 'b',
    verified,
    label,
    digest: label?.digest,
    entries: [...entries()],
  });

  const { csv } = await exports(submissionsInText('b.json', JSON.stringify(forged)));
  expect(csv.map((row) => row['Notes: Standing'])).toEqual(['Not complete', 'Refused', 'Not verified']);
});

test('a class file of 1.1.0 keeps the grades that its students were told, although nothing replays', async () => {
  const { serve } = await upgraded();
  const { grade, exports, told, store } = await serve(gunzipSync(readFileSync('test/released/1.1.0/class.db.gz')));
  const expected = rowsOf(readFileSync('test/released/1.1.0/class.csv', 'utf8')).map(({ Notes: _, ...row }) => row);
  const before = await told();
  expect((await exports()).csv).toMatchObject(expected);

  await grade();
  expect((await exports()).csv).toMatchObject(expected);
  expect(await told()).toMatchObject(before);

  store.saveEntry(...regradeEntry('two-files', true));
  expect((await exports()).csv).toMatchObject([{ 'Two files: Standing': 'Not verified', 'Two notes: Points': '1' }]);
});
