import { expect, test } from 'vitest';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { flushed } from './flush';
import { grade } from './goals';
import { tinyLab, typed } from './testing';

const WRITE = 'echo a > /mnt/page';
const POWER_CUT = [{ powerOff: 'node1' }, { powerOn: 'node1' }, { wait: 60 }];
const probe = { machine: 'node1', run: 'mount -o loop /disk /mnt && grep a /mnt/page' };

const clean = await typed(
  await startWorld('bare', 1),
  'truncate -s 500M /disk && mkfs.xfs /disk && mount -o loop /disk /mnt && sync',
);
const dirty = await typed(clean, WRITE);

const labWith = (actions: object[]) =>
  tinyLab(undefined, {
    tolerated: 'all',
    exam: [{ id: 't', title: 'T', do: actions, expect: [{ probe, within: 1, text: 'Kept.' }] }],
  });

test("a student's last write survives the test's power cut", async () => {
  expect((await runExam(labWith(POWER_CUT), dirty)).passed).toBe(true);
});

test("it also survives a goal's power cut", async () => {
  const lab = tinyLab([{ checks: [{ after: POWER_CUT, probe, otherwise: 'Lost.' }] }]);
  expect(await grade(lab, dirty)).toMatchObject([{ verdict: 'met' }]);
});

test('a write during the trial is still lost', async () => {
  const lab = labWith([{ run: { machine: 'node1', command: WRITE } }, ...POWER_CUT]);
  expect((await runExam(lab, clean)).faults[0]?.verdict).toBe('failed');
});

test('a world without cached writes is not copied', async () => {
  expect(await flushed(clean)).toBe(clean);
});
