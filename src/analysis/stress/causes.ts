/** Why a scenario went wrong: the diagnosis of what it left behind, flaws of design, and the rules that it ran into. */

import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { type Cause, diagnose } from '../diagnosis';
import { resourceOf } from '../judge/kills';
import { type Review, type ReviewFinding, reviewCluster } from '../review';
import type { Baseline } from './baseline';
import { dependencyCauses } from './dependency-causes';
import { quorateNodes, unfencedMachines } from './fencing';
import { type Explanation, type Flaw, isDefinite, type StressSymptom } from './finding';
import { flawsBehind } from './flaws';
import { type Circumstances, explains, findingBehind } from './rule-causes';
import type { StressFault } from './scenarios';
import type { Run } from './symptoms';

export async function causesOf(symptom: StressSymptom, run: Run): Promise<Explanation[]> {
  const { baseline } = run.observer;
  const { findings } = reviewOf(baseline);
  const seen = circumstancesOf(symptom, run);
  const diagnosed = (await diagnosisOf(symptom, run)).filter(
    (cause) => !run.faults.some((fault) => restates(cause, fault)) && !isOwnDoing(cause, findings, run),
  );
  const found = withRules([...flawsBehind(symptom, run), ...diagnosed], findings, seen);
  if (found.some(isDefinite)) return found;
  const blocked = await blockedCauses(symptom, run);
  return distinct([
    ...withRules(blocked, findings, seen),
    ...findings.filter((finding) => explains(finding, symptom, seen)).map(asCause),
    ...dependencyCauses(symptom, seen.resources, run, findings),
    ...found,
  ]);
}

/** The causes of those of the review's findings that only tell of an effect. */
export async function ruleCausesOf(finding: ReviewFinding, baseline: Baseline): Promise<Explanation[]> {
  const { rule, resources: [resource] = [], machines = [] } = finding;
  const causes: Cause[] = [];
  for (const node of machines) {
    if (rule === 'node-offline') causes.push(...(await diagnose(baseline.world, { kind: 'membership', node })));
    if (rule === 'fail-count' && resource !== undefined)
      causes.push(...(await diagnose(baseline.world, { kind: 'resource', resource, node })));
  }
  const others = reviewOf(baseline).findings.filter((each) => each !== finding);
  const own = causes.filter(({ kind }) => kind !== 'fail-count');
  const roots = others.filter((each) => rule === 'node-offline' && keepsOffline(each, finding));
  return distinct([
    ...withRules(own, others, { booted: [], resources: finding.resources ?? [] }),
    ...roots.map(asCause),
  ]);
}

/** A node that doesn't start its cluster at boot, or whose files don't fit the others', stays out. */
const keepsOffline = ({ rule, machines = [] }: ReviewFinding, offline: ReviewFinding) =>
  ['cluster-partly-enabled', 'corosync-differs', 'authkey-differs'].includes(rule) &&
  machines.some((name) => offline.machines?.includes(name));

const reviews = new WeakMap<Baseline, Review>();

export function reviewOf(baseline: Baseline): Review {
  const review = reviews.get(baseline) ?? reviewCluster(baseline.world);
  reviews.set(baseline, review);
  return review;
}

const distinct = (causes: readonly Explanation[]) => [
  ...new Map(causes.map((cause) => [cause.text.en, cause])).values(),
];

const asCause = ({ rule, text, key }: ReviewFinding): Explanation => ({ kind: rule, text, key });

/** Marks the causes that the review has found too, and puts a rule that lies deeper in front of its effect. */
function withRules(
  causes: readonly (Cause | Flaw)[],
  findings: readonly ReviewFinding[],
  seen: Pick<Circumstances, 'booted' | 'resources'>,
): Explanation[] {
  return distinct(
    causes.flatMap((cause): Explanation[] => {
      const { finding, isDeeper } = findingBehind(cause, findings, seen) ?? {};
      if (!finding) return [cause];
      return [...(isDeeper ? [asCause(finding)] : []), { ...cause, key: finding.key }];
    }),
  );
}

function circumstancesOf(symptom: StressSymptom, { world, observer, faults }: Run): Circumstances {
  const { entries, baseline, isolated } = observer;
  const service = baseline.topology.services.find(({ id }) => 'service' in symptom && id === symptom.service);
  const named = symptom.kind === 'active-twice' ? symptom.what : 'resource' in symptom ? symptom.resource : undefined;
  return {
    booted: entries.flatMap(({ kind, machine }) => (kind === 'power.booted' && machine) || []),
    isolated: [...isolated],
    unfenced: unfencedMachines(world, observer),
    killed: faults.flatMap((fault) => (fault.kind === 'kill' ? fault.resource : [])),
    failures: entries.flatMap((entry) =>
      entry.kind === 'resource.failed' ? { resource: resourceOf(entry), machine: entry.machine ?? '' } : [],
    ),
    hasLostQuorum: entries.some(({ kind, machine }) => kind === 'quorum.lost' && !observer.departed.has(machine ?? '')),
    resources: service?.primitives.map(({ id }) => id) ?? (named === undefined ? [] : [named]),
  };
}

/** A failure that the scenario itself has caused is no "earlier" one, and its fail count explains nothing. */
function isOwnDoing({ kind, resource }: Cause, findings: readonly ReviewFinding[], { observer }: Run): boolean {
  if (kind !== 'fail-count' || resource === undefined) return false;
  const isKnown = findings.some(
    ({ rule, resources }) =>
      (rule === 'fail-count' || rule === 'failure-not-recovered') && resources?.includes(resource),
  );
  return (
    !isKnown && observer.entries.some((entry) => entry.kind === 'resource.failed' && resourceOf(entry) === resource)
  );
}

/** A resource that was blocked before the fault is never recovered, and keeps its nodes from shutting down. */
async function blockedCauses(symptom: StressSymptom, { observer: { baseline } }: Run): Promise<Cause[]> {
  const { world, topology } = baseline;
  const services = topology.services.filter(
    ({ id }) => symptom.kind === 'not-rejoined' || (symptom.kind === 'not-recovered' && symptom.service === id),
  );
  const causes: Cause[] = [];
  for (const { id } of services) causes.push(...(await diagnose(world, { kind: 'resource', resource: id })));
  return causes.filter(({ kind }) => kind === 'active-twice');
}

/** That the injected fault is there explains nothing. */
function restates({ kind, machine }: Cause, fault: StressFault): boolean {
  if (kind === 'link-down') return ['split', 'isolate', 'storage-path', 'uplink'].includes(fault.kind);
  return (
    kind === 'machine-down' &&
    !['move', 'slow-start', 'reboot'].includes(fault.kind) &&
    'machine' in fault &&
    fault.machine === machine
  );
}

async function diagnosisOf(symptom: StressSymptom, run: Run): Promise<Cause[]> {
  const { world, observer } = run;
  const { baseline } = observer;
  switch (symptom.kind) {
    case 'not-running':
      return diagnose(world, { kind: 'resource', resource: symptom.service });
    case 'not-recovered':
      return outageCauses(symptom.service, run);
    case 'cannot-start':
      return diagnose(world, { kind: 'resource', resource: symptom.resource, node: symptom.machine });
    case 'not-rejoined': {
      const apart = await diagnose(world, { kind: 'membership', node: symptom.machine });
      return apart.length > 0 ? apart : diagnose(world, { kind: 'quorum', node: symptom.machine });
    }
    case 'not-taken-over':
      return diagnose(world, { kind: 'resource', resource: symptom.service, node: symptom.machine });
    case 'unreachable': {
      const { address, port } = symptom;
      const from = baseline.endpoints.find((endpoint) => endpoint.address === address)?.client ?? '';
      return diagnose(world, { kind: 'connection', from, host: address, port: port ?? undefined });
    }
    case 'wrong-answer': {
      const { problem, service } = symptom;
      const from = baseline.endpoints.find((endpoint) => endpoint.service === service)?.client ?? '';
      const isForbidden = problem.kind === 'http-error' && problem.status === 403;
      return isForbidden ? diagnose(world, { kind: 'request', from, url: problem.url }) : [];
    }
    case 'not-fenced':
      return fencingCauses(baseline, [symptom.machine]);
    case 'wrong-machine-fenced':
      return fencingCauses(baseline, [symptom.target]);
    case 'active-twice':
      return fencingCauses(baseline, symptom.machines);
    case 'lost-writes':
      return fencingCauses(baseline, unfencedMachines(world, observer));
    default:
      return [];
  }
}

/** Without quorum or fencing nothing is recovered, so those come first. */
async function outageCauses(service: string, { world, observer }: Run): Promise<Cause[]> {
  const unfenced = await fencingCauses(observer.baseline, unfencedMachines(world, observer));
  if (unfenced.length > 0) return unfenced;
  const [survivor] = quorateNodes(world, observer);
  if (survivor) return diagnose(withoutFaultyNodes(world, observer.isolated), { kind: 'resource', resource: service });
  const running = observer.baseline.topology.nodes.find(
    ({ machine }) => entryOf(world.machines, machine)?.power === 'running' && !observer.isolated.has(machine),
  );
  return running ? diagnose(world, { kind: 'quorum', node: running.machine }) : [];
}

/** An isolated node has its own idea of where the service runs, which is of no use to a client. */
function withoutFaultyNodes(world: World, isolated: ReadonlySet<string>): World {
  const machines = Object.values(world.machines).map((machine) => [
    machine.name,
    isolated.has(machine.name) ? { ...machine, pacemaker: null } : machine,
  ]);
  return { ...world, machines: Object.fromEntries(machines) };
}

/** Many scenarios ask about the same node, and the answer takes an experiment. */
const fencingCache = new WeakMap<Baseline, Map<string, Cause[]>>();

async function fencingCauses(baseline: Baseline, machines: readonly string[]): Promise<Cause[]> {
  const known = fencingCache.get(baseline) ?? new Map<string, Cause[]>();
  fencingCache.set(baseline, known);
  for (const node of machines)
    if (!known.has(node)) known.set(node, await diagnose(baseline.world, { kind: 'fencing', node }));
  return machines.flatMap((node) => known.get(node) ?? []);
}
