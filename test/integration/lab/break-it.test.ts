import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Fault } from '../../../src/faults/fault';
import { readLab } from '../../../src/lab/format/read-lab';
import { releasedRevisions } from '../../../src/lab/format/released-revisions';
import type { ActionFile } from '../../../src/lab/format/schema';
import { performAction } from '../../../src/lab/grading/actions';
import { grade } from '../../../src/lab/grading/goals';
import { latchGoals } from '../../../src/lab/grading/settle';
import { recordWin } from '../../../src/lab/grading/timing/record-win';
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
  ['before the harm shows', [reboot, { wait: 8 }, plug], /^unsettled: The service must stay down for another \d+ s/],
  ['too late', [reboot, minute, plug, minute], /^unmet: .*node1 loses power \(60\.0 s\)\. The cluster survives/],
  ['with every node off', [plug, { powerOff: 'node2' }, minute], /^unmet: .*greater loss/],
  ['on a changed design', [typed('pcs node standby node2'), plug, minute], /^unmet: .*The cluster survives/],
  ['by a command', [typed('pcs resource disable web'), minute], /^unmet: You have not injected/],
  ['with three faults', [reboot, minute, reboot, { wait: 8 }, plug, minute], /^unmet: You have only two/],
  ['with another kind', [{ unplug: 'node1 eth1' }], /^unmet: .*only these node faults: power loss, reset, reboot/],
])('an attempt %s', async (_, actions, grade) => {
  expect((await attempt('break-reboot', ...actions)).grade).toMatch(grade);
});

const freeze: Fault = { kind: 'power', machine: 'node1', action: 'freeze' };
const fencing = (state: 'fails' | 'works'): ActionFile => ({ fault: { kind: 'fence', machine: 'node1', state } });

test('a long outage of fencing wins only in the revision that allowed it, and only once it has ended', async () => {
  const revision = releasedRevisions('break-fencing').find(({ releases }) => releases.includes('0.12.2'));
  const released = readLab(null, revision!.files);
  const { lab, sandbox } = await attempt('break-fencing', { fault: freeze }, fencing('fails'), minute);
  expect((await grade(released, sandbox.world))[0]?.reason.en).toMatch(/^No cluster recovers/);

  for (const action of [fencing('works'), minute]) await performAction(sandbox, action);
  expect((await grade(released, sandbox.world))[0]?.verdict).toBe('met');
  expect((await lab.grade(sandbox.world))[0]?.reason.en).toMatch(/\(10\.0 s\)\. The cluster survives/);
});

test('clearing a freeze that fencing has already ended changes nothing', async () => {
  const { grade } = await attempt('break-fencing', { fault: freeze }, minute, { fault: { kind: 'heal' } });
  expect(grade).toMatch(/\(0\.0 s\)\. The cluster survives/);
});

test('the replay of a win shows both failed attempts at fencing, and nothing that the student did afterwards', async () => {
  const { lab, sandbox } = await attempt(
    'break-fencing',
    { fault: freeze },
    { wait: 5 },
    fencing('fails'),
    minute,
    fencing('works'),
  );
  await latchGoals(lab.lab, sandbox);
  await performAction(sandbox, plug);

  const { title, moments } = (await recordWin(lab.goals[0]!, sandbox.world))!;
  const fencings = moments
    .at(-1)!
    .history.filter(({ kind, time }) => kind === 'pacemaker.fenced' && time > moments[0].now);
  expect(title.en).toMatch(/\(5\.0 s\).*\(15\.0 s\) → web stays down/);
  expect(fencings.map(({ facts }) => facts.ok)).toEqual([false, false]);
});

test('the exam finds the schedule again if only the damage was repaired', async () => {
  const { lab, sandbox } = await attempt('break-restart', ...kill('node1'), ...kill('node2'));
  await latchGoals(lab.lab, sandbox);
  await performAction(sandbox, typed('pcs resource cleanup website; sleep 10'));
  const { faults } = await lab.exam(sandbox.world);
  expect(faults[0]?.detail.en).toMatch(/^website is killed, then website is killed [\d.]+ s later\. web stays down/);
  expect((await lab.hint(sandbox.world, 'repaired', 2))?.type?.text).toContain('migration-threshold=3');
});
