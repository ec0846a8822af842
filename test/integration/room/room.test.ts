import { expect, test } from 'vitest';
import { withoutAppendix } from '../../../src/drills/tasks/appendix-headings';
import { codeOfTask } from '../../../src/drills/tasks/code';
import { labOfTaskCode } from '../../../src/drills/tasks/link';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import type { LabView } from '../../../src/engine/view';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { readLab } from '../../../src/lab/format/read-lab';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { isPromotedTwice } from '../../../src/pages/shared/state/health';
import { chipsOn } from '../../../src/pages/student/topology/chips';
import { cutsOn } from '../../../src/pages/student/topology/cuts';
import { controllerOfShot } from '../../../src/pages/student/topology/fence-controllers';
import { unitOf } from '../../../src/pages/student/topology/layout/layout';
import { sceneOf } from '../../../src/pages/student/topology/scene/scene';
import type { World } from '../../../src/world/world';
import { machinesOf, TWO_NODE_CLUSTER } from '../machines';
import { roomOf, undrawnCables } from './drawn';

async function watch(world: Promise<World>) {
  const machines = machinesOf(await world);
  const { runtime } = machines.simulation;
  await machines.wait(1);

  const inject = (fault: Fault) => expect(runtime.transact((draft) => injectFault(draft, fault))).toBe(null);
  return { ...machines, inject, view: () => sceneViewOf(runtime.world) };
}

test.each(['nfs-clients', 'second-link'])('the task %s has all its cables drawn', async (kind) => {
  const lab = readLab(null, labOfTaskCode(codeOfTask(kind, 1)));
  const view = (await watch(labWorld(lab, 1, async () => lab))).view();

  expect(roomOf(view).rails.filter(({ network }) => network).length).toBeGreaterThan(2);
  expect(undrawnCables(view, roomOf(view))).toEqual([]);
});

test('the resources that a task names are told from the others', async () => {
  const lab = readLab(null, labOfTaskCode(codeOfTask('failure-response', 1)));
  const scene = (await watch(labWorld(lab, 1, async () => lab))).view();
  const view = { ...scene, lab: { requests: withoutAppendix(lab.files['en.md'] ?? '') } as LabView };

  const chips = Object.keys(view.machines).flatMap((machine) => chipsOn(view, machine, null).chips);
  const named = chips.flatMap((chip) => [chip, ...chip.members]).filter(({ isNamed }) => isNamed);
  expect(named.map(({ label }) => label).join()).toMatch(/^(tape-writer|settlement|journal-writer)$/);
});

test('a machine keeps its cables when others form a cluster', async () => {
  const { view, run } = await watch(startWorld('ready', 1));
  await run('node1', TWO_NODE_CLUSTER);

  expect(unitOf(roomOf(view()), 'node4')?.ports.map(({ nic }) => nic.name)).toEqual(['eth0', 'eth1']);
});

test('a virtual machine is switched off and fenced through its hypervisor, and no cord is pulled', async () => {
  const { view, inject, wait } = await watch(startWorld('after-practice-trio', 1));
  inject({ kind: 'power', machine: 'node1', action: 'off' });
  expect(unitOf(roomOf(view()), 'node1')?.cords).toMatchObject([{ isPulled: false, isOutletOn: false }]);

  await wait(12);
  expect(view().mechanism.shots.map((shot) => controllerOfShot(view(), shot))).toEqual([
    { kind: 'hypervisor', name: 'host' },
  ]);
});

test('the hypervisor is on the path only while a device has its address', async () => {
  const { view, run } = await watch(startWorld('after-practice-trio', 1));
  expect(roomOf(view()).base).toBeDefined();

  await run('node1', 'pcs stonith update kvm ip=192.168.122.77; sleep 2');
  expect(roomOf(view()).base).toBeUndefined();
});

test('the cords of a physical server stay out', async () => {
  const { view, inject, attempt } = await watch(startWorld('rack', 1));
  inject({ kind: 'power', machine: 'node1', action: 'off' });
  await attempt('host', 'virsh start node1; sleep 60');

  expect(view().machines.node1?.power).toBe('off');
  expect(unitOf(roomOf(view()), 'node1')?.cords).toMatchObject([{ isPulled: true }, { isPulled: true }]);
});

test('a DRBD split brain has two promotions, and a cut on its network alone', async () => {
  const { view, run, inject, wait } = await watch(startWorld('after-practice-drbd', 1));
  const promotedTwice = () => Object.values(view().resources).filter(isPromotedTwice);
  await run('node1', 'pcs property set stonith-enabled=false');
  expect(promotedTwice()).toEqual([]);

  inject({ kind: 'link', network: 'internal', from: 'node1', to: 'node2', cut: true });
  await wait(60);
  expect(promotedTwice()).toMatchObject([{ id: 'data-clone' }]);
  expect(cutsOn(view(), 'internal')).toEqual([[['node1'], ['node2']]]);
  expect(cutsOn(view(), 'default')).toEqual([]);
});

test('two promotions are in order where promoted-max allows them', async () => {
  const { view, run } = await watch(startWorld('after-practice-trio', 1));
  await run('node1', 'pcs resource create dual ocf:pacemaker:Stateful promotable promoted-max=2; sleep 20');
  const { resources } = view();

  expect(resources['dual-clone']?.places.filter(({ state }) => state === 'promoted')).toHaveLength(2);
  expect(Object.values(resources).filter(isPromotedTwice)).toEqual([]);
});

test('each site and the arbitrator stand apart, and the loss of a site is one cut', async () => {
  const { view, inject } = await watch(startWorld('after-practice-sites', 1));
  const contents = sceneOf(view()).sections.map(({ equipment }) => equipment.map(({ key }) => key).join());
  expect(contents).toEqual(['node1,node2', 'node3,node4', 'arbitrator']);

  inject({ kind: 'split', network: 'internal', island: ['node1', 'node2'] });
  expect(cutsOn(view(), 'internal').map((cut) => cut.join(' | '))).toEqual(['node1,node2 | node3,node4,arbitrator']);
});
