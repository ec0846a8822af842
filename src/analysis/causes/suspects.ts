/** What may have caused a symptom, going by what its scenario left behind. Only an experiment makes it the cause. */

import { weakMemoize } from '../../kernel/memoize';
import type { World } from '../../world/world';
import { byId } from '../../xml/walk';
import { type Cause, diagnose, type Symptom } from '../diagnosis';
import { withNativeCommands } from '../diagnosis/cause';
import { clustersOf } from '../facts/clusters';
import type { Baseline } from '../stress/baseline';
import { fencedMachines, quorateNodes, unfencedMachines } from '../stress/fencing';
import type { StressSymptom } from '../stress/finding';
import type { Run } from '../stress/symptoms';
import { designCauses } from './design';
import { differences } from './differences';
import { jobCauses } from './jobs';
import { leftovers } from './leftovers';
import { longTimers } from './long-timers';
import { losses } from './losses';
import { routerCauses } from './routers';
import { isDamage, isIndirect } from './traits';

/** What was broken before any fault, and so is a suspect in every scenario. */
export const brokenIn = weakMemoize(async ({ world }: Baseline) =>
  (await diagnose(world, { kind: 'cluster' })).filter((cause) => !isDamage(cause) && !isIndirect(cause)),
);

/** What still keeps an offline node away, or would make a resource fail again after its cleanup. */
export async function causesBehind(world: World, aftermath: Omit<Cause, 'text'>): Promise<Cause[]> {
  const { kind, machines = [], resources: [resource = ''] = [] } = aftermath;
  const causes: Cause[] = [];
  for (const node of machines) {
    if (kind === 'node-offline') causes.push(...(await diagnose(world, { kind: 'membership', node })));
    if (kind === 'fail-count') causes.push(...(await diagnose(world, { kind: 'resource', resource, node })));
  }
  return causes;
}

export async function suspectsOf(symptom: StressSymptom, run: Run): Promise<Cause[]> {
  const { world, observer, faults } = run;
  const before = observer.baseline.world;
  const diagnosed = symptom.kind === 'rule' ? await causesBehind(before, { ...symptom, kind: symptom.rule }) : [];
  for (const node of fencingTargets(symptom, run))
    diagnosed.push(...(await diagnose(before, { kind: 'fencing', node })));
  // An isolated node has its own idea of where the service runs, which is of no use to a client.
  const machines = Object.values(world.machines).map((each) => [
    each.name,
    observer.isolated.has(each.name) ? { ...each, pacemaker: null } : each,
  ]);
  const sentToStandby = faults.flatMap((fault) => (fault.kind === 'standby' ? fault.machine : []));
  const isDueToTest = ({ kind, subject, machine = '' }: Cause) =>
    isDamage({ kind }) ||
    (kind === 'standby' && sentToStandby.includes(machine)) ||
    (kind === 'banned' && subject && !clustersOf(before).some(({ cib }) => byId(cib, subject)));
  // Nothing is recovered until fencing has succeeded, so there is no more to learn.
  for (const question of unfencedMachines(world, observer).length > 0 ? [] : questionsAbout(symptom, run)) {
    const causes = await diagnose({ ...world, machines: Object.fromEntries(machines) }, question);
    diagnosed.push(...causes.filter((cause) => faults.length === 0 || !isDueToTest(cause)));
  }
  const direct = diagnosed.filter((cause) => !isIndirect(cause));
  const ofDesign = observer.baseline.topology.isVrrp ? routerCauses(symptom, run) : designCauses(symptom, run);
  const suspects = [
    ...(await jobCauses(run)),
    ...longTimers(run),
    ...losses(run),
    ...leftovers(run),
    ...ofDesign,
    ...direct,
    ...(await differences(symptom, run, direct)),
  ];
  return before.rehearsal?.usesCrm ? suspects.map((cause) => withNativeCommands(before, cause)) : suspects;
}

function fencingTargets(symptom: StressSymptom, { world, observer }: Run): readonly string[] {
  if (observer.baseline.topology.isVrrp) return [];
  if (symptom.kind === 'wrong-machine-fenced') return [symptom.target];
  if (symptom.kind === 'active-twice') return unfencedMachines(world, observer).length === 0 ? symptom.machines : [];
  // A node that shoots itself by mistake leaves no other trace than its request.
  const asked = observer.entries.flatMap(({ kind, facts }) => (kind === 'pacemaker.fencing' ? `${facts.node}` : []));
  if (symptom.kind === 'not-fenced') return [...new Set([symptom.machine, ...asked])];
  return fencedMachines(observer).length === 0 ? [...new Set(asked)] : [];
}

function questionsAbout(symptom: StressSymptom, { world, observer }: Run): Symptom[] {
  const { endpoints, topology } = observer.baseline;
  const usual = endpoints.find(({ service }) => 'service' in symptom && service === symptom.service)?.client ?? '';
  const from = ('client' in symptom && symptom.client) || usual;
  // Without Pacemaker, only a client's request can be diagnosed.
  if (topology.isVrrp && symptom.kind !== 'unreachable' && symptom.kind !== 'wrong-answer') return [];

  switch (symptom.kind) {
    case 'not-running':
    case 'not-recovered':
      return quorateNodes(world, observer).length > 0
        ? [{ kind: 'resource', resource: symptom.service }]
        : topology.nodes.map(({ machine }) => ({ kind: 'quorum', node: machine }));
    case 'cannot-start':
      return [{ kind: 'resource', resource: symptom.resource, node: symptom.machine }];
    case 'cannot-migrate':
      return [{ kind: 'migration', resource: symptom.resource }];
    case 'not-taken-over':
      return [{ kind: 'resource', resource: symptom.service, node: symptom.machine }];
    case 'not-rejoined':
      return [{ kind: 'membership', node: symptom.machine }];
    case 'unreachable':
      return [{ kind: 'connection', from, host: symptom.address, port: symptom.port ?? undefined }];
    case 'wrong-answer':
      return symptom.problem.kind === 'http-error' ? [{ kind: 'request', from, url: symptom.problem.url }] : [];
    default:
      return [];
  }
}
