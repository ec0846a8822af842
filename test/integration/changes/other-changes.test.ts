import { expect, test } from 'vitest';
import { reportChanges } from '../../../src/explain/changes/report-changes';
import { Replay } from '../../../src/explain/work/replay';
import { lastingChanges } from '../../../src/lab/effects/lasting';
import { machineZone } from '../../../src/machine/localtime';
import { courseLab, drawnTask, reportOn, shownFor, workOf } from './attempt';

test('looking, testing a failover and what was taken back are no changes', async () => {
  const script = `…
wait# 30
node1# pcs status; lsblk; journalctl -n 3; man pcs; dnf list pcs; ping -c 1 node2.example.com
node4# targetcli ls
node2# ssh -o StrictHostKeyChecking=no node1.example.com true
node1# pcs cluster sync
node1# pcs property set maintenance-mode=true; pcs property set maintenance-mode=false
node1# pcs resource disable ha_sdc_group --wait; pcs resource enable ha_sdc_group --wait
node3# pcs node standby --wait; pcs node unstandby --wait
node1# pcs resource ban ha_sdc_group --wait; pcs resource clear ha_sdc_group; pcs resource cleanup
node1# firewall-cmd --permanent --add-port=81/tcp; firewall-cmd --permanent --remove-port=81/tcp; firewall-cmd --reload
node1# touch /root/note; rm -f /root/note
node1# pcs stonith fence node3.example.com
wait# 180
node2# reboot
wait# 180`;

  expect(await shownFor(await courseLab('lvm'), script)).toEqual([]);
});

test("the student's own names and spelling are no changes, but a further option is one", async () => {
  const script = `node1# pcs cluster setup hello node1.example.com node2.example.com node3.example.com --start --wait
node1# pcs cluster enable --all
node2# crm_attribute -n stonith-enabled -v false
node2# pcs resource create vip IPaddr2 ip=192.168.90.200 meta priority=5`;

  expect(await shownFor(await courseLab('first-cluster'), script)).toEqual([
    expect.stringMatching(/create vip .* → Cluster: [^.]*priority[^.]*\.$/),
  ]);
});

test('a change is put down to its own command, and not to one that applies it or edits the same file', async () => {
  const script = `node1# echo 'backup { archive = 0 }' >> /etc/lvm/lvm.conf
node1# firewall-cmd --permanent --add-port=81/tcp
node1# firewall-cmd --reload
…`;

  expect(await shownFor(await courseLab('lvm'), script)).toEqual([
    expect.stringMatching(/^node1# echo .* → .*archive/),
    expect.stringMatching(/add-port=81.* → node1: 81\/tcp is open, now and after a reboot/),
  ]);
});

test('setting the time zone is a change, unless the machine has that zone already', async () => {
  const task = await drawnTask('fence-race');
  const [machine = ''] = task.lab.machines;
  const shownAfter = (zone: string) => shownFor(task, `${machine}# timedatectl set-timezone ${zone}`);

  expect(
    Object.values(task.start.machines)
      .map(machineZone)
      .filter((zone) => zone !== 'UTC'),
  ).toEqual([]);
  expect(await shownAfter('UTC')).toEqual([]);
  expect(await shownAfter('Asia/Seoul')).toEqual([expect.stringMatching(/set-timezone Asia\/Seoul → .*localtime/)]);
});

test("a step of the solution is a change if the solution's reversal is left out", async () => {
  const shown = await shownFor(await courseLab('first-cluster'), '…\nwait# 90\nhost# virsh destroy node1');

  expect(shown).toEqual(['host# virsh destroy node1 → node1: the machine went off.']);
});

test('what was not typed is shown without a command', async () => {
  const exercise = await courseLab('first-cluster');
  const present = (await Replay.of(exercise.lab, workOf(exercise, 'node2# useradd amy'))).before(1);
  const { changes } = await reportChanges(exercise.lab, workOf(exercise, ''), { present });

  expect(changes.map(({ command, text }) => [command, text.en])).toEqual([[null, 'node2: the account amy exists.']]);
});

test('a report says when it had no solution to compare with', async () => {
  const { lab, start } = await courseLab('first-cluster');
  const report = await reportOn({ lab: { ...lab, solutions: [] }, start }, 'node2# useradd amy');

  expect(report).toMatchObject({ hasSolution: false, changes: [{ command: 'node2# useradd amy' }] });
});

test('a world that was saved and loaded has not changed', async () => {
  const { start } = await courseLab('lvm');

  expect(lastingChanges(start, JSON.parse(JSON.stringify(start)))).toEqual([]);
});
