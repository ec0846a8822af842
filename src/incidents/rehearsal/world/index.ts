/** Builds the world of a rehearsal. The cluster forms without resources, and is then given the recorded state at once. */

import { loadConfig } from '../../../corosync/problems';
import { seedRandom } from '../../../kernel/random';
import { entryOf } from '../../../kernel/records';
import { Runtime } from '../../../kernel/runtime';
import { assemble, network } from '../../../lab/worlds/assemble';
import { courseHost, VIRTUALIZATION, withLabCommand } from '../../../lab/worlds/course-machines';
import { powerOff, powerOn } from '../../../machine/power';
import { startUnit, stopUnit } from '../../../machine/units';
import { storeCib } from '../../../pacemaker/cib/disk';
import { newCib } from '../../../pacemaker/cib/empty';
import { cibVersion } from '../../../pacemaker/cib/version';
import { hasPacemaker, type PacemakerMachine, partitionDc } from '../../../pacemaker/peers';
import { offerPackages } from '../../../programs/families';
import { adoptGuests } from '../../../programs/virt/hypervisor/libvirt/adopt';
import { familyLoader } from '../../../simulation/families';
import { makeKernel } from '../../../simulation/kernel';
import { withToolSet } from '../../../simulation/tool-set';
import type { Machine } from '../../../world/machine';
import type { Rehearsal, RehearsalMachine } from '../../../world/rehearsal';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { parseXml } from '../../../xml/parse';
import { descendant } from '../../../xml/walk';
import { quorumDiffers } from '../messages';
import { RehearsalError } from '../refusals';
import { REHEARSAL_PREFIX } from '../world-name';
import { withDatabase } from './database';
import { clusterUnits, machineOf } from './machines';
import { restoreCluster } from './restore';
import { withSelfCheck } from './self-check';
import { shareRootKey } from './ssh-keys';

/** When each stage is over: the hypervisor has booted, then the guests, the cluster has formed, and offline nodes have left. */
const [HOST_UP, GUESTS_UP, FORMED, READY] = [40_000, 70_000, 180_000, 300_000];
/** More than any node does while the cluster forms, so that the recorded DC wins the election. */
const DC_WORK = 1_000;

const runsPacemaker = ({ state }: RehearsalMachine) => state === 'online' || state === 'condemned';

/** Throws RehearsalError. */
export async function rehearsalWorld(plan: Rehearsal, seed: number): Promise<World> {
  await offerPackages();
  const cib = parseXml(plan.cib);
  const members = plan.machines.filter(({ kind }) => kind === 'member');
  const formed = await formCluster(installed(plan), plan, cib);
  const dc = partitionDc(formed, members.find(runsPacemaker)?.name ?? '');
  const absent = members.find(
    (member) => runsPacemaker(member) && !dc?.pacemaker.controller.joined.includes(member.node),
  );
  if (!dc || absent) throw new RehearsalError('no-start', absent?.node);
  const rehearsal = dc.pacemaker.controller.quorate === plan.isQuorate ? plan : withQuorumNote(plan);
  const runtime = runtimeOf({ ...formed, history: [], random: seedRandom(seed), rehearsal });
  runtime.transact((world) => restoreCluster(world, entryOf(world.machines, dc.name) as PacemakerMachine, plan, cib));
  return withSelfCheck(await withToolSet(runtime.world, plan.tools));
}

function withQuorumNote(plan: Rehearsal): Rehearsal {
  const note = { kind: 'omission', topic: 'quorum', text: quorumDiffers(plan.isQuorate) } as const;
  return { ...plan, notes: [note, ...plan.notes.filter(({ topic }) => topic !== note.topic)] };
}

/** The page tells one activity from another by this name, and names exported files after it. */
const worldNameOf = ({ name }: Rehearsal) => `${REHEARSAL_PREFIX}${name.replace(/[^\p{L}\p{N}_]/gu, '-')}`;

const runtimeOf = (world: World) => new Runtime(makeKernel(world), familyLoader);

function installed(plan: Rehearsal): World {
  const machines = [withLabCommand(courseHost(VIRTUALIZATION)), ...plan.machines.map((each) => machineOf(plan, each))];
  const networks = plan.networks.map(({ name, address }, at) => [
    name,
    network(name, `virbr${at}`, `${address}/24`, 'none', null),
  ]);
  return {
    ...assemble(worldNameOf(plan), machines, Object.fromEntries(networks), Math.max(0, plan.time - READY)),
    rehearsal: plan,
  };
}

/** With wait_for_all or last_man_standing, a partition has quorum only because the other nodes were there before. */
async function formCluster(start: World, plan: Rehearsal, cib: Element): Promise<World> {
  let runtime = runtimeOf(start);
  const members = plan.machines.filter(({ kind }) => kind === 'member');
  const on = (world: World, { name }: RehearsalMachine) => entryOf(world.machines, name) as Machine;
  runtime.transact((world) => {
    for (const member of members) storeCib(world, on(world, member), emptyCib(cib));
    if (plan.usesCrm)
      shareRootKey(
        world,
        members.map((member) => on(world, member)),
      );
    adoptGuests(world);
    powerOn(world, 'host');
  });
  await runtime.run(HOST_UP);
  runtime.transact((world) => {
    for (const { name } of plan.machines) powerOn(world, name);
  });
  const dcName = descendant(cib, 'configuration', 'nodes')?.children.find(
    ({ attributes }) => attributes.id === cib.attributes['dc-uuid'],
  )?.attributes.uname;
  await runtime.run(GUESTS_UP);
  runtime.transact((world) => {
    for (const planned of plan.machines) {
      const machine = on(world, planned);
      const units = clusterUnits(plan, planned).filter(
        (unit) => runsPacemaker(planned) || unit !== 'pacemaker.service',
      );
      const loaded = planned.kind === 'member' && runsPacemaker(planned) ? loadConfig(world, machine) : null;
      if (loaded?.kind === 'problem') throw new RehearsalError('bad-corosync', loaded.problem.message);
      if (plan.isQuorate || runsPacemaker(planned) || planned.state === 'joining')
        for (const unit of units) startUnit(world, planned.name, unit);
    }
  });
  await runtime.run(GUESTS_UP + 10_000);
  runtime.transact((world) => {
    const dc = members.find(({ node }) => node === dcName);
    const machine = dc && on(world, dc);
    if (hasPacemaker(machine)) machine.pacemaker.controller.work = DC_WORK;
  });
  if (plan.database) runtime = runtimeOf(await withDatabase(runtime.world, plan));
  await runtime.run(FORMED);
  runtime.transact((world) => {
    for (const { name, state } of members) {
      if (state === 'lost') powerOff(world, name);
      if (state === 'stopped') stopUnit(world, name, 'corosync.service');
    }
  });
  await runtime.run(READY);
  return runtime.world;
}

/** The election waits until every node has been started. */
function emptyCib(recorded: Element): Element {
  const { adminEpoch, epoch } = cibVersion(recorded);
  const cib = newCib(epoch);
  Object.assign(cib.attributes, {
    admin_epoch: String(adminEpoch),
    'validate-with': recorded.attributes['validate-with'] ?? 'none',
  });
  const options = Object.entries({ 'stonith-enabled': 'false', 'dc-deadtime': '60s' }).map(([name, value]) =>
    element('nvpair', { id: `cib-bootstrap-options-${name}`, name, value }),
  );
  descendant(cib, 'configuration', 'crm_config')?.children.push(
    element('cluster_property_set', { id: 'cib-bootstrap-options' }, options),
  );
  return cib;
}
