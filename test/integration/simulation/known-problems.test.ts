// Each test reproduces a row of docs/known-problems.md. When you fix the problem, delete its row and reverse its test.
import { expect, test } from 'vitest';
import { later, tinyLab, withProgress } from '../../../src/lab/grading/testing';
import { runTrial } from '../../../src/lab/grading/trial';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

test('locks don’t stop virsh over ssh', async () => {
  const { run, simulation } = machinesOf(withProgress(await startWorld('ready', 1), { locked: ['host', 'faults'] }));
  await run('node1', 'dnf -qy install sshpass');
  await run('node1', 'sshpass -p centos ssh -o StrictHostKeyChecking=no 192.168.122.1 virsh destroy node2');
  expect(simulation.world.machines.node2?.power).toBe('off');
});

test('a pvmove that ends in the background leaves the old backup', async () => {
  const { run } = machinesOf(await startOf('san'));
  await run('node1', 'vgcreate vg /dev/sdb /dev/sdc && lvcreate -l 10 vg /dev/sdb && pvmove -b /dev/sdb && sleep 10');
  expect(await run('node1', 'cat /etc/lvm/backup/vg')).toContain('"pv0"');
  expect(await run('node1', 'vgcfgbackup; cat /etc/lvm/backup/vg')).toContain('"pv1"');
});

test.each([
  ['misses a shell’s background job', '(sleep 5; echo a > /a) > /dev/null 2>&1 &', 'passed'],
  ['sees a timer', later(5, 'echo a > /a'), 'failed'],
])('a trial %s', async (_, command, verdict) => {
  const { run, simulation } = machinesOf(await startWorld('ready', 1));
  const absent = { holds: "file('node1', '/a') == ''", text: 'Absent.', within: 10 };
  const [trial] = tinyLab(undefined, { exam: [{ id: 't', title: 'T', expect: [absent] }] }).exam;

  await run('node1', command);

  expect((await runTrial(trial!, simulation.world)).verdict).toBe(verdict);
  expect(await run('node1', 'sleep 10; cat /a')).toBe('a\n');
});
