import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { RECORD, valuesUnder } from '../../../src/classroom/grades/keys';
import { localGrader } from '../../../src/cli/grade/graders';
import { startGrading } from '../../../src/cli/grade/server/supervisor';
import { resultDigest } from '../../../src/engine/class/digest';
import { temporaryFile } from '../../cases/quorate';
import { servedClass } from './served-class';
import { notesLab, typedResult } from './typed-result';

const LAB = notesLab(['one']);
const DAY_MS = 86_400_000;
const PATIENT = { timeout: 240_000, interval: 500 };
/** The shell changes the case of these 32 million characters in two lists, which outgrow the heap. */
const FILL_MEMORY = `a=x; for i in {1..25}; do a=$a$a; done; b=\${a^^}`;

/** A class that the real child process and its threads grade, with their real limits. */
async function gradedClass() {
  const { store, client, handOut, entries } = await servedClass(localGrader());
  handOut(LAB);

  // The supervisor forks the command that it runs in.
  const { argv, execPath } = process;
  process.argv = [execPath, resolve('bin/quorate.mjs')];
  const stop = startGrading(store, `${temporaryFile('class.db', '')}-steps`, () => {});
  onTestFinished(() => {
    stop();
    process.argv = argv;
  });

  return async function handIn(name: string, line?: string, simulatedMs?: number) {
    const member = store.join(name);
    const text = typedResult(member, LAB, ['one'], line, simulatedMs);
    await client(member.code).handIn(text);
    return {
      records: () => valuesUnder(entries(), RECORD + resultDigest(text)),
      toldPoints: async () => (await client(member.code).report({})).grades.notes?.points,
    };
  };
}

test('an endless result holds up no other, and is stopped at its time limit', { timeout: 600_000 }, async () => {
  const handIn = await gradedClass();
  const endless = await handIn('Student A', 'while :; do :; done', DAY_MS);
  const next = await handIn('Student B');

  await expect.poll(next.toldPoints, PATIENT).toBe(1);
  expect(endless.records()).toEqual([]);

  await expect.poll(endless.records, PATIENT).toMatchObject([{ pending: { seconds: 60 } }]);
  const duringRetry = await handIn('Student C');
  await expect.poll(duringRetry.toldPoints, PATIENT).toBe(1);
  expect(endless.records()).toMatchObject([{ pending: { seconds: 60 } }]);
});

test('a result that exhausts the memory fails alone', { timeout: 600_000 }, async () => {
  const handIn = await gradedClass();
  const greedy = await handIn('Student A', FILL_MEMORY, 600_000);
  const next = await handIn('Student B');

  // Without a message, it has taken the whole process with it.
  const refused = { reason: 'crash', about: expect.stringMatching(/memory limit|^$/) };
  await expect.poll(greedy.records, PATIENT).not.toEqual([]);
  expect(greedy.records()).toMatchObject([{ refused }]);

  const later = await handIn('Student C');
  for (const { toldPoints } of [next, later]) await expect.poll(toldPoints, PATIENT).toBe(1);
});
