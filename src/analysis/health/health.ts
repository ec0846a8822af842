/** The one state of health. A world is healthy only if it is seen to meet every requirement: see docs/reference/judge.md. */
import { COROSYNC_CONF } from '../../corosync/config';
import { readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import { isIdle } from '../facts/clusters';
import { nodesIn } from '../judge/clusters';
import type { Observation } from '../judge/observe';
import { mountRequirements } from './mounts';
import { isLive, machineRequirements, nodeRequirements } from './nodes';
import { resourceRequirements } from './resources';
import { sitesOf } from './sites';
import { type Health, ISSUE_KINDS, type Requirement } from './state';
import { appliesTo, type Trials } from './trials';
import { violationsOf } from './violations';

/** Debian's package comes with a configuration for a cluster of one, on the loopback address. */
const isMember = (machine: Machine): boolean =>
  !machine.pacemaker?.remote && !/^\s*ring0_addr: 127\./m.test(readFileIfThere(machine, COROSYNC_CONF) ?? '');

function* requirementsOf(observation: Observation, members: Machine[]): Iterable<Requirement> {
  const { world, services, addresses, kills } = observation;
  const sites = sitesOf(world);
  for (const machine of members) yield* machineRequirements(machine, members);
  for (const site of sites) {
    yield* nodeRequirements(site);
    yield* resourceRequirements(
      site.model,
      sites.flatMap((other) => (other === site ? [] : other.model)),
    );
  }
  yield* mountRequirements(observation);
  // The cluster learns of a death only at the next monitor.
  for (const { resource, machine } of kills)
    yield [
      sites.every(({ model }) => model.instancesOf(resource).length === 0),
      { kind: 'stopped', subject: resource, node: machine },
    ];
  for (const { address: subject, owner, problem, answers, holders } of addresses) {
    for (const node of holders) yield [holders.length === 1, { kind: 'address-conflict', subject, node }];
    if (!services.some(({ service, isUp }) => service.id === owner && isUp)) continue;
    yield [!problem, { kind: 'unanswered', subject }];
    // The judge accepts an error page if it has never seen another, as after a reload.
    yield [answers.every(({ expected }) => (expected?.status ?? 0) < 400), { kind: 'error-page', subject }];
  }
}

/** Trials count only if they apply to the observed world. Without them, the state is `unknown` at best. */
export function healthOf(observation: Observation, trials?: Trials | 'pending'): Health {
  const { world } = observation;
  const members = nodesIn(world).filter((machine) => machine.corosync || isMember(machine));
  const isRunning = members.some(isLive);
  const tried = typeof trials === 'object' && appliesTo(trials.world, world) ? trials : undefined;
  const requirements: Requirement[] = isRunning
    ? [...requirementsOf(observation, members), ...(tried?.requirements ?? [])]
    : [[members.length === 0, { kind: 'cluster-stopped' }]];
  const missed = new Map(requirements.flatMap(([isMet, issue]) => (isMet ? [] : [[JSON.stringify(issue), issue]])));
  const issues = [...missed.values()].sort((a, b) => ISSUE_KINDS.indexOf(a.kind) - ISSUE_KINDS.indexOf(b.kind));
  const services = observation.services.filter(({ service }) => !service.isDisabled);
  const up = services.flatMap(({ service, isUp }) => (isUp ? service.id : []));
  const down = services.flatMap(({ service, isUp }) => (isUp ? [] : service.id));
  const violations = violationsOf(world);
  const stateOf = (): Health['state'] => {
    if (violations.some(({ isSplitBrain }) => isSplitBrain)) return 'split-brain';
    if (violations.length > 0 || services.some(({ lostFiles }) => lostFiles > 0)) return 'unsafe';
    if (members.length === 0) return 'no-cluster';
    if (down.length > 0 || (!isRunning && up.length === 0)) return 'down';
    if (issues.length > 0) return 'degraded';
    if (!isIdle(world) || trials === 'pending') return 'checking';
    return tried?.isProved && !services.some(({ isUnverified }) => isUnverified) ? 'healthy' : 'unknown';
  };
  return {
    state: stateOf(),
    violations,
    up,
    down,
    issues,
    ...(tried?.cause && { cause: tried.cause }),
    ...(tried?.isCauseLatent && { isCauseLatent: true }),
  };
}
