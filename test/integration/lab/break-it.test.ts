import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Fault } from '../../../src/faults/fault';
import type { ActionFile } from '../../../src/lab/format/schema';
import { performAction } from '../../../src/lab/grading/actions';
import { latchGoals } from '../../../src/lab/grading/settle';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

const catalogue = labCatalogue();

async function attempt(id: string, ...actions: ActionFile[]) {
  const lab = await catalogue.load(id);
  const sandbox = new Sandbox(await lab.start(1));
  for (const action of actions) await performAction(sandbox, action);
  const [goal] = await lab.grade(sandbox.world);
  return { lab, sandbox, grade: `${goal?.verdict}: ${goal?.reason.en}` };
}

const typed = (command: string) => ({ run: { machine: 'node1', command } });
const kill = (machine: string): ActionFile[] => [
  { fault: { kind: 'process', machine, resource: 'website', action: 'kill' } },
  { wait: 40 },
];
const reboot = { reboot: 'node1' };
const plug = { powerOff: 'node1' };
const minute = { wait: 60 };

test.each<[string, ActionFile[], RegExp]>([
  ['inside the window', [reboot, { wait: 8 }, plug, minute], /^met/],
  ['before the harm shows', [reboot, { wait: 8 }, plug], /^unsettled: Let the clock run/],
  ['too late', [reboot, minute, plug, minute], /^unmet: .*node1 loses power \(60\.0 s\)\. The cluster survives/],
  ['with every node off', [plug, { powerOff: 'node2' }, minute], /^unmet: .*greater loss/],
  ['on a changed design', [typed('pcs node standby node2'), plug, minute], /^unmet: .*The cluster survives/],
  ['by a command', [typed('pcs resource disable web'), minute], /^unmet: You have not injected/],
  ['with three faults', [reboot, minute, reboot, { wait: 8 }, plug, minute], /^unmet: You have only two/],
  ['with another kind', [{ unplug: 'node1 eth1' }], /^unmet: .*only these faults of nodes: reboot, power loss/],
])('an attempt %s', async (_, actions, grade) => {
  expect((await attempt('break-reboot', ...actions)).grade).toMatch(grade);
});

test('a fence device that never works again is no achievement', async () => {
  const faults: Fault[] = [
    { kind: 'fence', machine: 'node1', state: 'fails' },
    { kind: 'power', machine: 'node1', action: 'freeze' },
  ];
  const { grade } = await attempt('break-fencing', ...faults.map((fault) => ({ fault })), minute);
  expect(grade).toMatch(/^unmet: No cluster recovers/);
});

test('the exam finds the schedule again if only the damage was repaired', async () => {
  const { lab, sandbox } = await attempt('break-restart', ...kill('node1'), ...kill('node2'));
  await latchGoals(lab.lab, sandbox);
  await performAction(sandbox, typed('pcs resource cleanup website; sleep 10'));
  const { faults } = await lab.exam(sandbox.world);
  expect(faults[0]?.detail.en).toMatch(/^website is killed, then website is killed [\d.]+ s later\. web stays down/);
  expect((await lab.hint(sandbox.world, 'repaired', 2))?.type?.text).toContain('migration-threshold=3');
});
