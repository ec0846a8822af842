import { expect, onTestFinished, test } from 'vitest';
import { handIn } from '../../../src/engine/class/hand-in';
import { changesOfResult } from '../../../src/engine/class/result-changes';
import { answerChanges, cancelChanges } from '../../../src/engine/labs/changes';
import { finish } from '../../../src/engine/labs/finish';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { openSession } from '../explain/session';
import { courseLab } from './attempt';

test('the instructor sees the changes as they were typed, and the student only the cautions', async () => {
  const { engine, stage, type } = await openSession('first-cluster');
  onTestFinished(() => engine.close());
  const setup = 'pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait\r';
  await type('node1', 'ls\r', setup, 'vi /root/note\r', 'ihello\x1b:wq\r', 'useradd amy\r', 'pcs acl enable\r');

  const cancelled = answerChanges(engine);
  cancelChanges(engine);
  await expect(cancelled).rejects.toThrow('aborted');

  const { file } = await handIn(engine, stage, 'Student A', false);
  const { lab } = await courseLab('first-cluster');
  const report = await changesOfResult(stage, lab.files, file);
  expect(report?.changes.map(({ command, text }) => [command, text.en])).toEqual([
    ['node1# vi /root/note', 'node1: /root/note exists.'],
    ['node1# useradd amy', 'node1: the account amy exists.'],
    ['node1# pcs acl enable', expect.stringContaining('enable-acl')],
  ]);

  expect(report?.cautions).toMatchObject([{ command: 'node1# pcs acl enable' }]);
  expect(await answerChanges(engine)).toEqual({
    cautions: report?.cautions,
    solutionCautions: report?.solutionCautions,
  });
});

test('an exam shows its cautions only once it is over, and none that came later', RELEASE_ONLY, async () => {
  const { engine, type } = await openSession('mock-exam');
  onTestFinished(() => engine.close());
  await type('node1', 'firewall-cmd --permanent --add-port=33060/tcp\r');
  expect(await answerChanges(engine)).toBeNull();

  await finish(engine);
  await type('node1', 'firewall-cmd --permanent --add-port=33061/tcp\r');
  expect((await answerChanges(engine))?.cautions.map(({ command }) => command)).toEqual([
    'node1# firewall-cmd --permanent --add-port=33060/tcp',
  ]);
});

test("a line at crm's own prompt gives its caution, once", RELEASE_ONLY, async () => {
  const { engine, type } = await openSession('debian-crm');
  onTestFinished(() => engine.close());
  const steps = (await courseLab('debian-crm')).lab.solutions[0]?.steps ?? [];
  const beforeResources = steps.findIndex(({ command }) => command.startsWith('crm '));
  for (const { machine, command } of steps.slice(0, beforeResources))
    await type(machine, `${command.replaceAll('\n', '\r')}\r`);

  await type('node1', 'crm\r', 'configure\r', 'property stonith-enabled=no\r', 'commit\r', 'quit\r');

  const cautions = (await answerChanges(engine))?.cautions ?? [];
  expect(cautions.filter(({ text }) => /fencing is disabled/i.test(text.en))).toHaveLength(1);
});
