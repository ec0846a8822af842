/** A node reboots in good order, rejoins, and then has to take each service. */

import { isReplicationSettling } from '../../agents/ocf/pgsql/settling';
import { isWaitingStandby } from '../../agents/ocf/pgsql/spare';
import { entryOf } from '../../kernel/records';
import { nativeCommand } from '../../machine/packages/native-command';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { forRehearsal } from '../diagnosis/cause';
import { lockedOut } from '../diagnosis/pgsql';
import { findNode } from '../facts/clusters';
import type { Service } from '../judge/services';
import type { Baseline } from './baseline';
import { Fork } from './fork';
import { move } from './move';
import { isRestricted } from './restrictions';
import { availability, isBystander } from './symptoms';

export async function reboot(fork: Fork, machine: string): Promise<null> {
  const { baseline, observer, expected, symptoms } = fork;
  const movable = expected.filter(({ kind }) => kind !== 'clone');
  const holdersOf = (service: Service) => observer.stateOf(service).holders;
  const boot = entryOf(baseline.world.machines, machine)?.boot;
  const isBack = () => entryOf(fork.world.machines, machine)?.boot !== boot && isOnline(fork.world, machine);

  fork.tell({ ko: `${machine} 재부팅`, en: `${machine} reboots` });
  observer.departed.add(machine);
  fork.inject({ kind: 'power', machine, action: 'reboot' });
  await fork.settle(() => isBack() && fork.isWell() && !isReplicationSettling(fork.world));
  if (isBystander(baseline, machine))
    for (const service of expected.filter((each) => observer.outageMs(each) > 0 && observer.isWell(each)))
      symptoms.push({ kind: 'disturbed', service: service.id, machine });
  if (!isBack()) symptoms.push({ kind: 'not-rejoined', machine });
  symptoms.push(...availability(fork, { kind: 'reboot', machine }));
  if (!fork.isWell()) return null;
  if (!(await bringBack(fork, machine, isBack)) || isWaitingStandby(fork.world, machine)) return null;

  const rebooted = fork.asBaseline();
  const clusterOf = (name?: string) => baseline.topology.nodes.find((node) => node.machine === name)?.cluster;
  for (const service of movable) {
    const [holder] = holdersOf(service);
    if (holder === machine || clusterOf(holder) !== clusterOf(machine)) continue;
    if (isRestricted(baseline, service.id, machine)) continue;
    const isRefused = (await move(fork, service.id, machine)) !== null;
    const fault = { kind: 'move', service: service.id, machine } as const;
    if (!isRefused) symptoms.push(...availability(fork, fault));
    // What was forced onto the node a moment ago may be all that keeps this one away.
    else if ((await canMove(baseline, service, machine)) && !(await canMove(rebooted, service, machine)))
      symptoms.push({ kind: 'not-taken-over', service: service.id, machine });
    if (symptoms.some(({ kind }) => kind !== 'disturbed' && kind !== 'not-rejoined')) return null;
    // Capacity or a dependency never allowed this move, so the service gets its freedom back.
    if (isRefused) await move(fork, service.id, holder ?? machine);
  }
  return null;
}

const canMove = async (from: Baseline, { id }: Service, machine: string): Promise<boolean> =>
  (await move(new Fork(from), id, machine)) === null;

/** Does what an administrator would do for a node that has booted. False if it stays away, or a service is down. */
export async function bringBack(fork: Fork, machine: string, isBack = () => isOnline(fork.world, machine)) {
  if (!isBack()) await startByHand(fork, machine, isBack);
  if (!isBack() || !fork.isWell()) return false;
  await rebuildByHand(fork, machine);
  return true;
}

/** A node that merely isn't enabled must not hide what else its reboot has changed. */
async function startByHand(fork: Fork, machine: string, isBack: () => boolean): Promise<void> {
  const node = entryOf(fork.world.machines, machine);
  if (node?.power !== 'running' || node.corosync) return;
  const isRemote = fork.baseline.topology.nodes.some((each) => each.machine === machine && each.isRemote);
  const command = isRemote
    ? 'systemctl start pacemaker_remote'
    : nativeCommand(node, forRehearsal(fork.world, 'pcs cluster start'));
  fork.tell({ ko: `${machine}에서 ${command} 실행`, en: `${command} is typed on ${machine}` });
  const { status } = await fork.sandbox.type({ machine, command });
  if (status === 0) await fork.settle(() => isBack() && fork.isWell());
}

/** A former primary is meant to wait for an administrator, so the test does what one would. */
async function rebuildByHand(fork: Fork, machine: string): Promise<void> {
  const node = entryOf(fork.world.machines, machine) as Machine;
  const causes = fork.baseline.topology.primitives.flatMap((primitive) => lockedOut(fork.world, primitive, node));
  for (const { text } of causes.flatMap(({ commands = [] }) => commands)) {
    fork.tell({ ko: `${machine}에서 pg_basebackup 실행`, en: `pg_basebackup is typed on ${machine}` });
    const { status, stderr } = await fork.sandbox.type({ machine, command: text });
    if (status !== 0) fork.tell({ ko: `명령 실패: ${stderr.trim()}`, en: `The command fails: ${stderr.trim()}` });
    await fork.until((world) => !isReplicationSettling(world));
  }
}

const isOnline = (world: World, machine: string): boolean => {
  const found = findNode(world, machine);
  const isQuorate = found?.cluster.machine.corosync?.quorum.quorate === true;
  return isQuorate && found?.node.online === true;
};
