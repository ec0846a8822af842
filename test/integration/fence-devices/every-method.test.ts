import { describe, expect, test } from 'vitest';
import { attribute } from '../../../src/analysis/causes/attribution';
import { diagnose } from '../../../src/analysis/diagnosis';
import { fenceFlawsIn } from '../../../src/analysis/diagnosis/fence-methods';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { REVIEW } from '../../../src/analysis/stress/review-row';
import { runScenario } from '../../../src/analysis/stress/run';
import { labCatalogue } from '../../../src/cli/labs';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { grade } from '../../../src/lab/grading/goals';
import { newFindings } from '../../../src/lab/grading/no-worse';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf, tinyLab, typed } from '../../../src/lab/grading/testing';
import { weaknessesLeft } from '../../../src/lab/grading/weaknesses';
import { aftermath, play } from '../../../src/lab/prover/play';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';

const course = labCatalogue();

/** `steps` stops the solution early. */
async function solved(id: string, steps?: number): Promise<World> {
  const loaded = await course.load(id);
  const states = await play(loaded.lab, await loaded.start(1), loaded.lab.solutions[0]?.steps.slice(0, steps) ?? []);
  return aftermath(states.at(-1) as World);
}

const changed = async (world: World, command: string) => aftermath(await typed(world, command));

const flawsOf = async (world: World) =>
  (await fenceFlawsIn(world)).map(({ target, devices, victim }) => `${devices}: ${target} → ${victim ?? 'nobody'}`);

const ipmi = (address: number, options: string) =>
  `pcs stonith create extra fence_ipmilan ip=10.0.0.${address} username=admin password=centos lanplus=1 ${options}`;
const pdu = (id: string, address: number, map = 'node1:1;node2:2') =>
  `pcs stonith create ${id} fence_apc ip=10.0.0.${address} username=apc password=apc pcmk_host_map='${map}'`;
const levels = (second: string) =>
  `pcs stonith level add 1 node2 bmc-node2 && pcs stonith level add 2 node2 ${second} && pcs stonith level add 1 node1 bmc-node1`;

describe('beside a right BMC for each node', async () => {
  const rack = await startWorld('after-rack', 1);
  const PDUS = `${pdu('a', 21)} && ${pdu('b', 22)}`;

  test.each([
    ['a host list that claims both nodes', ipmi(11, 'pcmk_host_list=node1,node2'), ['extra: node2 → node1']],
    ['a host map that claims the other', ipmi(11, 'pcmk_host_map=node2:1'), ['extra: node2 → node1']],
    ['no list', ipmi(11, ''), ['extra: node2 → node1']],
    ['pcmk_host_check=none', ipmi(11, 'pcmk_host_list=node1 pcmk_host_check=none'), ['extra: node2 → node1']],
    ['pcmk_host_check=status', ipmi(11, 'pcmk_host_list=node1 pcmk_host_check=status'), ['extra: node2 → node1']],
    [
      'a crossed device that only its target may run',
      `${ipmi(11, 'pcmk_host_list=node2')} && pcs constraint location extra avoids node1`,
      ['extra: node2 → node1'],
    ],
    [
      'a crossed device of a node that is offline',
      `${ipmi(11, 'pcmk_host_list=node2')} && pcs cluster stop node2`,
      ['extra: node2 → node1'],
    ],
    [
      'a level with the wrong BMC',
      `${ipmi(11, 'pcmk_host_list=node2')} && ${levels('extra')}`,
      ['extra: node2 → node1'],
    ],
    ['a level with one of two PDUs', `${PDUS} && ${levels('a')}`, ['a: node2 → nobody']],
    [
      'two PDUs without a level',
      `${pdu('a', 21, 'node2:2')} && ${pdu('b', 22, 'node2:2')}`,
      ['a: node2 → nobody', 'b: node2 → nobody'],
    ],
    [
      'a level with a crossed PDU',
      `${pdu('a', 21)} && ${pdu('b', 22, 'node2:1')} && ${levels('a b')}`,
      ['a,b: node2 → nobody'],
    ],
    [
      'a fallback that ignores the cluster’s own action',
      `${ipmi(12, 'pcmk_host_list=node2 pcmk_off_action=monitor')} && pcs property set stonith-action=off`,
      ['extra: node2 → nobody'],
    ],
  ])('%s is a flaw', async (_, command, flaws) => {
    expect(await flawsOf(await changed(rack, command))).toEqual(flaws);
  });

  test.each([
    ['a second right device', ipmi(12, 'pcmk_host_list=node2')],
    ['a wrong device that is disabled', ipmi(11, 'pcmk_host_list=node2 --disabled')],
    ['a wrong device that the levels exclude', `${ipmi(11, 'pcmk_host_list=node2')} && ${levels('bmc-node2')}`],
    [
      'a wrong device that no node may use',
      `${ipmi(11, 'pcmk_host_list=node2')} && pcs constraint location extra avoids node1 node2`,
    ],
    ['a backup that is unreachable', `${ipmi(99, 'pcmk_host_list=node2')} && ${levels('extra')}`],
    ['a level with both PDUs', `${PDUS} && ${levels('a b')}`],
  ])('%s is sound', async (_, command) => {
    expect(await flawsOf(await changed(rack, command))).toEqual([]);
  });

  describe('a fallback that switches the wrong node', async () => {
    const world = await changed(rack, `${ipmi(11, 'pcmk_host_list=node2')} && ${levels('extra')}`);
    const SEEN = 'The cluster may use extra to fence node2, and that hits node1.';

    test.each([{ fenceable: 'all' }, { reviewed: ['fence-device-pretends'] }])('fails the check %j', async (check) => {
      const lab = tinyLab([{ checks: [check] }]);

      expect(await grade(lab, world)).toMatchObject([{ verdict: 'unmet', reason: { en: SEEN } }]);
    });

    test('is named by the diagnosis, the stress test and the comparison with the healthy cluster', async () => {
      const baseline = await baselineOf(world);
      const review = await runScenario(baseline, { id: REVIEW, faults: [] });
      const named = [{ text: { en: SEEN } }];

      expect(await diagnose(world, { kind: 'fencing', node: 'node2' })).toMatchObject(named);
      expect(review).toMatchObject({ verdict: 'failed', findings: named });
      expect(await attribute(baseline, review)).toMatchObject([named]);
      expect(await newFindings(world, [rack])).toMatchObject(named);
    });

    test('is a weakness, and breaks a promise that needs fencing', RELEASE_ONLY, async () => {
      const promise = promiseOf({ served: 'web', under: ['freeze'] });

      expect(await weaknessesLeft(rack, world)).toEqual(['false-fencing']);
      expect((await judgePromise(promise, world, false)).detail.en).toContain(SEEN);
      expect(await judgePromise(promise, rack, false)).toMatchObject({ isWorse: false });
    });
  });
});

describe('beside a right device for virtual machines', async () => {
  const pair = await solved('fence-race');
  const virsh = (options: string) =>
    `pcs stonith create extra fence_virsh ip=192.168.122.1 username=root password=centos ${options}`;

  test.each([
    ['pcmk_host_list=node2.example.com plug=node1', ['extra: node2 → node1']],
    ['pcmk_host_list=node2.example.com port=node1 --force', ['extra: node2 → node1']],
    ['pcmk_host_check=dynamic-list pcmk_host_map=node2.example.com:node1', ['extra: node2 → node1']],
    ['pcmk_host_map=node2.example.com:node2,node1', ['extra: node2 → node1']],
    // The hypervisor's list has no node2.example.com, so the fencer never uses these.
    ['plug=node1', []],
    ['pcmk_host_check=dynamic-list pcmk_host_list=node2.example.com plug=node1', []],
  ])('a device with %s has the flaws %j', async (options, flaws) => {
    expect(await flawsOf(await changed(pair, virsh(options)))).toEqual(flaws);
  });
});

test("a poison pill is sound, also while a node's cluster services are stopped", async () => {
  const world = await solved('sbd', 5);

  expect(await typed(world, 'pcs stonith config disk').then(flawsOf)).toEqual([]);
  expect(await flawsOf(await changed(world, 'pcs cluster stop node2'))).toEqual([]);
});

test('fencing by disk is sound, and excuses no device that cuts nothing', RELEASE_ONLY, async () => {
  const world = await solved('wordpress');
  const idle = `pcs stonith create extra fence_scsi pcmk_host_list=node2.example.com pcmk_reboot_action=metadata devices=/dev/sdb`;

  expect(await flawsOf(world)).toEqual([]);
  expect(await flawsOf(await changed(world, idle))).toEqual(['extra: node2 → nobody']);
});

describe('with keys on a second disk', RELEASE_ONLY, () => {
  const scsi = (id: string, disk: string) =>
    `pcs stonith create ${id} fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" pcmk_reboot_action=off ` +
    `devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN ${disk}) meta provides=unfencing --wait=60`;
  const withTwoDevices = async () => changed(await solved('wordpress', 4), scsi('other', '/dev/sdc'));
  const ALL_NODES = ['node1', 'node2', 'node3'].map((node) => `scsi-shooter: ${node} → nobody`);

  test('a device that leaves that disk to another device cuts nobody off', async () => {
    expect(await flawsOf(await withTwoDevices())).toEqual(expect.arrayContaining(ALL_NODES));
  });

  test('the keys of a deleted device matter only once that disk is used', async () => {
    const world = await changed(await withTwoDevices(), 'pcs stonith delete other');

    expect(await flawsOf(world)).toEqual([]);
    expect(await flawsOf(await changed(world, 'mkfs.xfs /dev/sdc && mount /dev/sdc /mnt'))).toEqual(ALL_NODES);
    expect(await flawsOf(await changed(world, 'vgcreate spare /dev/sdc && lvcreate -L 8M spare'))).toEqual(ALL_NODES);
  });
});
