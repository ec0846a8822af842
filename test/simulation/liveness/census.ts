/** Lists what works in a world, without saying on which node a resource runs. A recovered world has the list of its start. */
import { Simulation } from '../../../src/simulation/simulation';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { parseXml } from '../../../src/xml/parse';
import { childNamed } from '../../../src/xml/walk';
import { elementsNamed, type Member } from './inventory';

const FLAGS = ['online', 'standby', 'maintenance', 'pending', 'unclean', 'failed', 'blocked', 'managed'];

function machineFacts(machine: Machine): string[] {
  const { name, power, corosync, pacemaker, iscsi, drbd = {}, dlm, devices = {}, keepalived } = machine;
  const own = [
    power,
    corosync && `members ${corosync.quorum.members}, ${corosync.quorum.quorate ? 'quorate' : 'inquorate'}`,
    corosync?.quorum.device?.votesCast && "the quorum device's vote",
    ...(iscsi?.sessions ?? []).map(({ state }) => `iSCSI session ${state}`),
    ...Object.values(devices).map(
      ({ backing }) => backing.driver === 'multipath' && `${backing.failed.length} failed paths`,
    ),
    ...Object.values(drbd).map(({ disk, peer }) => `DRBD ${disk?.meta.state}/${peer?.disk ?? 'disconnected'}`),
    ...(dlm?.lockspaces ?? []).map(({ name, members }) => `lockspace ${name} of ${members.length}`),
  ];
  const movable = [
    pacemaker && `controller ${pacemaker.controller.state}`,
    ...(keepalived?.instances ?? []).map(({ state }) => `VRRP ${state}`),
    ...machine.network.nics.flatMap(({ addresses }) =>
      addresses.map(({ address, origin }) => origin !== 'dynamic' && `address ${address}`),
    ),
    ...Object.values(machine.processes).flatMap(({ daemon }) =>
      (daemon?.replication?.senders ?? []).map(({ isStreaming }) => isStreaming && 'a streaming standby'),
    ),
  ];
  return [...own.map((fact) => fact && `${name}: ${fact}`), ...movable].flatMap((fact) => fact || []);
}

async function clusterFacts(world: World, dc: string): Promise<string[]> {
  const { stdout, status } = await Simulation.ofFork(world).command(dc, 'crm_mon -1r --output-as=xml', { limit: 5000 });
  if (status !== 0) return [`crm_mon fails on ${dc}`];

  const report = parseXml(stdout);
  const elements = ['node', 'resource'].flatMap((name) =>
    elementsNamed(childNamed(report, `${name}s`) ?? report, name),
  );
  return elements.map(({ attributes }) =>
    [
      attributes.name ?? `${attributes.id} ${attributes.role}`,
      ...FLAGS.filter((flag) => attributes[flag] === 'true'),
    ].join(' '),
  );
}

export async function censusOf(world: World, members: readonly Member[]): Promise<string[]> {
  const machines = members.flatMap(({ machine }) => world.machines[machine] ?? []);
  const facts = machines.flatMap(machineFacts);
  for (const { name, power, pacemaker } of machines)
    if (power === 'running' && pacemaker?.controller.state === 'S_IDLE')
      facts.push(...(await clusterFacts(world, name)));
  return facts;
}

export function censusDifferences(healthy: readonly string[], present: readonly string[]): string[] {
  const missing = [...healthy];
  const extra: string[] = [];
  for (const fact of present) {
    if (missing.includes(fact)) missing.splice(missing.indexOf(fact), 1);
    else extra.push(fact);
  }
  return [...missing.map((fact) => `- ${fact}`), ...extra.map((fact) => `+ ${fact}`)];
}
