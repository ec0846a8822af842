import { hasStandIn } from '../../agents/stand-ins/choice';
import type { Failure, ResourceExplanation } from '../../pacemaker/explain/index';
import type { World } from '../../world/world';
import { type Cluster, type ClusterNode, machineOfNode } from '../facts/clusters';
import { findResources, type Primitive, primitivesIn } from '../facts/primitives';
import { type Cause, on } from './cause';
import { experiment } from './experiment';
import { deviceCauses } from './fence-device';
import { fencingCauses, noFenceDevice } from './fencing';
import { guestStartCauses, runningGuestCauses } from './guest';
import { membershipCauses, quorumCauses } from './membership';
import { definitionCauses, valueCauses } from './parameters';
import { lockedOut } from './pgsql';
import { explain, placementCauses } from './placement';
import { programCauses } from './programs';
import { retriedServerCauses, runningServerCauses } from './selinux';
import { noun, type Start } from './start';
import { storageCauses } from './storage';
import { webServerCauses } from './web-server';

/** Long enough for a cleaned-up resource to be probed, started and monitored. */
const RETRY_SECONDS = 45;

/** Why a resource doesn't run or, given a node, why it couldn't run there. `visited` ends cycles of dependencies. */
export async function resourceCauses(
  world: World,
  id: string,
  nodeName?: string,
  visited = new Set<string>(),
): Promise<Cause[]> {
  const found = findResources(world, id);
  if (!found) return [];
  const { cluster, primitives } = found;
  const node = cluster.nodes.find(({ machine }) => nodeName && machine === machineOfNode(world, nodeName));
  if (node && !node.online) return membershipCauses(world, node.machine);
  for (const primitive of primitives) {
    if (visited.has(primitive.id)) continue;
    visited.add(primitive.id);
    const causes = await primitiveCauses({ world, cluster, primitive }, visited, node);
    // Later members of a group only wait for this one.
    if (causes.length > 0) return causes;
  }
  return [];
}

async function primitiveCauses(subject: Omit<Start, 'machine'>, visited: Set<string>, node?: ClusterNode) {
  const { world, cluster, primitive } = subject;
  const explanation = explain(world, cluster, primitive.id);
  if (!explanation) return [];
  const { why, running, failed } = explanation.outcome;
  const unclean = explanation.scores.find(({ obstacle }) => obstacle === 'unclean')?.node;
  const isUp = !failed && running.some((name) => name !== unclean && name === (node?.name ?? name));
  if (why.is === 'no-quorum') return quorumCauses(world, cluster.machine);
  if (why.is === 'no-fencing') return [noFenceDevice(cluster)];
  if (why.is === 'blocked' && !why.failure && running.length > 1)
    return [activeTwice(world, cluster, primitive, running)];
  const inGuest = isUp ? runningGuestCauses(cluster, primitive) : [];
  if (inGuest.length > 0) return inGuest;
  if (isUp && (node || explanation.failCounts.length === 0)) {
    const machine = node?.machine ?? machineOfNode(world, running[0] ?? '');
    return machine ? runningServerCauses(world, primitive, machine) : [];
  }
  if (unclean !== undefined && !isUp) {
    const fencing = await fencingCauses(world, unclean);
    if (fencing.length > 0) return fencing;
  }
  const causes = isUp ? [] : placementCauses(world, cluster, primitive.id, node);
  for (const each of node ? [node] : cluster.nodes.filter(({ online }) => online)) {
    const failure = explanation.failures.find((one) => one.node === each.name);
    if (running.includes(each.name) && !failed) continue;
    if (!failure && !node && isUp) continue;
    const start = { ...subject, machine: each.machine };
    const own = await startCauses(start);
    // A mistake in the definition is the same on every node.
    if (own[0] && causes.some(({ kind, fix }) => kind === own[0]?.kind && fix?.text === own[0].fix?.text)) continue;
    if (own.length > 0) causes.push(...own);
    // Another member of its cloned group has failed.
    else if (failure && failure.resource !== primitive.id)
      causes.push(...(await resourceCauses(world, failure.resource, each.name, visited)));
    else if (failure && !causes.some(({ kind }) => kind === 'fail-count' || kind === 'agent-failed'))
      causes.push(...(await failureCauses(start, explanation, failure)));
  }
  const other = why.is === 'without-primary' || why.is === 'waits-for' ? why.other : undefined;
  const needed =
    other === undefined ? [] : await resourceCauses(world, other.replace(/:\d+$/, ''), node?.name, visited);
  if (needed.length > 0) return needed;

  // What keeps it off some nodes doesn't explain why it hasn't started on another.
  const hasFreeNode = cluster.nodes.some(
    ({ online, machine }) => online && causes.every((cause) => cause.machine && cause.machine !== machine.name),
  );
  const isHeldUp =
    hasFreeNode && !node && running.length + explanation.failures.length === 0 && primitive.class !== 'stonith';
  const unfencing = isHeldUp ? await unfencingCauses(subject) : [];
  if (unfencing.length > 0) return unfencing;

  if (causes.length > 0 || isUp || node) return causes;
  return cluster.nodes.flatMap(({ online, machine }) => (online ? [] : membershipCauses(world, machine)));
}

/** With fencing by disk keys, nothing starts on a node before its key is registered. */
async function unfencingCauses({ world, cluster }: Omit<Start, 'machine'>): Promise<Cause[]> {
  const device = primitivesIn(cluster.cib).find(({ type }) => type === 'fence_scsi' || type === 'fence_mpath');
  const causes = device ? await resourceCauses(world, device.id) : [];
  return causes.filter(({ kind }) => kind === 'device-failed');
}

function activeTwice(world: World, { machine }: Cluster, { id }: Primitive, nodes: readonly string[]): Cause {
  const names = nodes.map((node) => machineOfNode(world, node)?.name ?? node).join(', ');
  const text = {
    ko: `${id} 리소스가 여러 노드(${names})에서 실행 중이며, multiple-active=block 설정 때문에 클러스터가 개입하지 않습니다.`,
    en: `${id} is active on ${names}, and multiple-active=block makes the cluster leave it alone.`,
  };
  const commands = [on(machine, `pcs resource meta ${id} multiple-active=stop_start`)];
  return { kind: 'active-twice', resource: id, text, commands, look: on(machine, 'pcs status --full') };
}

/** What would make a start on a node fail, whether or not it has been tried. */
async function startCauses(start: Start): Promise<Cause[]> {
  const { primitive, machine } = start;
  // A stand-in needs nothing of its machine, so whatever is missing there is no cause.
  if (hasStandIn(machine, primitive)) return [];
  if (primitive.class === 'stonith') return deviceCauses(start);
  const definition = await definitionCauses(start);
  if (definition.length > 0) return definition;
  const programs = await programCauses(start);
  if (programs.length > 0) return programs;
  const values = valueCauses(start);
  const server = values.length > 0 ? [] : [...(await webServerCauses(start)), ...(await guestStartCauses(start))];
  return [...values, ...server, ...lockedOut(start.world, primitive, machine), ...(await storageCauses(start))];
}

/** Cleans up in a copy of the world, to tell a failure whose cause is gone from one that comes back. */
async function failureCauses(
  { world, cluster, primitive }: Start,
  { failCounts, outcome }: ResourceExplanation,
  failure: Failure,
): Promise<Cause[]> {
  const { id } = primitive;
  const { name } = machineOfNode(world, failure.node) ?? { name: failure.node };
  const count = failCounts.find(({ node }) => node === failure.node);
  const isBarred = count !== undefined && count.threshold > 0 && count.count >= count.threshold;
  if (!isBarred && outcome.running.length > 0 && !outcome.failed) return [];
  const cleanup = on(cluster.machine, `pcs ${noun(primitive)} cleanup ${id}`);
  const retried = await experiment(world, { ...cleanup, text: `${cleanup.text}; sleep ${RETRY_SECONDS}` });
  const later = retried && findResources(retried.world, id);
  // In a cloned group, the other members' failures are listed too.
  const failures = later ? (explain(retried.world, later.cluster, id)?.failures ?? []) : [failure];
  const again = failures.find(({ resource }) => resource === id) ?? failures[0];
  const denied = retried ? retriedServerCauses(world, retried.world, primitive, again !== undefined) : [];
  if (denied.length > 0) return denied;
  const base = { resource: id, machine: name, look: on(cluster.machine, 'pcs status --full') };
  const { operation, reason, timedOut, rc } = again ?? failure;
  const said = timedOut ? 'Timed Out' : reason || `exit status ${rc}`;
  if (!again) {
    const stopped = {
      ko: `${name}에서 ${id} 리소스의 ${operation} 작업이 실패했습니다(${said}). 이 작업에 on-fail=stop 설정이 있어, 실패 기록을 지울 때까지 어느 노드에서도 시작하지 않습니다.`,
      en: `The ${operation} of ${id} failed on ${name} (${said}). It has on-fail=stop, so ${id} stays stopped on every node until that is cleaned up.`,
    };
    const barred = {
      ko: `${name}에서 ${id} 리소스의 ${operation} 작업이 실패한 기록(${said})이 남아 있어, 클러스터가 그 노드에서 다시 시도하지 않습니다.`,
      en: `An earlier ${operation} of ${id} failed on ${name} (${said}), and the cluster won't try there again until that is cleaned up.`,
    };
    const blocked = {
      ko: `${name}에서 ${id} 리소스의 ${operation} 작업이 실패했습니다(${said}). 이 작업에 on-fail=block 설정이 있어, 실패 기록을 지울 때까지 클러스터가 복구하지 않습니다.`,
      en: `The ${operation} of ${id} failed on ${name} (${said}). It has on-fail=block, so the cluster won't recover ${id} until that is cleaned up.`,
    };
    // A failed stop blocks without any setting, if there is no fencing.
    const isBlocked = outcome.why.is === 'blocked' && operation !== 'stop';
    const text = outcome.why.is === 'stopped-by-failure' ? stopped : isBlocked ? blocked : barred;
    return [{ ...base, kind: 'fail-count', text, fix: cleanup }];
  }
  const where = machineOfNode(world, again.node)?.name ?? again.node;
  // Pacemaker only says that a unit failed. Why it did is in the unit's own journal.
  const journal = primitive.class === 'systemd' ? `journalctl -u ${primitive.type}` : null;
  const text = {
    ko: `${where}에서 ${again.resource} 리소스의 ${operation} 작업이 실패합니다: ${said}${journal ? `. 원인은 그 노드에서 ${journal} 명령으로 확인합니다.` : ''}`,
    en: `The ${operation} of ${again.resource} fails on ${where}: ${said}${journal ? `. Run ${journal} there to see why.` : ''}`,
  };
  const look = journal ? on({ name: where }, journal) : base.look;
  return [{ ...base, kind: outcome.why.is === 'blocked' ? 'blocked' : 'agent-failed', machine: where, text, look }];
}
