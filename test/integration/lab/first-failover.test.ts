import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { performAction } from '../../../src/lab/grading/actions';
import { latchGoals } from '../../../src/lab/grading/settle';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

test("the first lab's virtual IP stays ticked through the failover that its next step asks for", async () => {
  const lab = await labCatalogue().load('first-cluster');
  const sandbox = new Sandbox(await lab.start(1));
  const verdictOn = async (id: string) => (await lab.grade(sandbox.world)).find(({ goal }) => goal === id)?.verdict;
  const { steps } = lab.lab.solutions[0]!;
  const created = steps.findIndex(({ command }) => command.includes('resource create'));
  for (const step of steps.slice(0, created + 1)) await sandbox.step(step);
  await sandbox.wait(60_000);

  await performAction(sandbox, { powerOff: 'node1' });
  for (let second = 0; second < 30; second++) {
    expect(await verdictOn('address'), `after ${second} s`).toBe('met');
    await sandbox.wait(1_000);
  }
  expect(await verdictOn('survived')).toBe('met');

  await latchGoals(lab.lab, sandbox);
  await sandbox.command('node2', 'pcs property set stop-all-resources=true; sleep 5');
  expect(await verdictOn('address')).not.toBe('met');
});
