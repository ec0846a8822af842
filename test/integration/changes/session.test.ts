import { expect, onTestFinished, test } from 'vitest';
import { handIn } from '../../../src/engine/class/hand-in';
import { changesOfResult } from '../../../src/engine/class/result-changes';
import { answerChanges, cancelChanges } from '../../../src/engine/labs/changes';
import { finish } from '../../../src/engine/labs/finish';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { openSession } from '../explain/session';
import { courseLab } from './attempt';

test('the student and the instructor see the same changes, with the commands as they were typed', async () => {
  const { engine, stage, type } = await openSession('first-cluster');
  onTestFinished(() => engine.close());
  const setup = 'pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait\r';
  await type('node1', 'ls\r', setup, 'vi /root/note\r', 'ihello\x1b:wq\r', 'useradd amy\r');

  const cancelled = answerChanges(engine);
  cancelChanges(engine);
  await expect(cancelled).rejects.toThrow('aborted');

  const report = await answerChanges(engine);
  expect(report?.changes.map(({ command, text }) => [command, text.en])).toEqual([
    ['node1# vi /root/note', 'node1: /root/note exists.'],
    ['node1# useradd amy', 'node1: the account amy exists.'],
  ]);

  const { file } = await handIn(engine, stage, 'Student A', false);
  const { lab } = await courseLab('first-cluster');
  expect(await changesOfResult(stage, lab.files, file)).toEqual(report);
});

test('an exam shows its changes only once it is over, and none that came later', RELEASE_ONLY, async () => {
  const { engine, type } = await openSession('mock-exam');
  onTestFinished(() => engine.close());
  await type('node1', 'chmod 600 /etc/fstab\r');
  expect(await answerChanges(engine)).toBeNull();

  await finish(engine);
  await type('node1', 'chmod 666 /etc/fstab; useradd amy\r');
  expect((await answerChanges(engine))?.changes.map(({ command }) => command)).toEqual(['node1# chmod 600 /etc/fstab']);
});
