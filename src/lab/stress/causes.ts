/** Why a scenario went wrong: the diagnosis of what it left behind, and the flaws of design that only a fault shows. */

import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { type Cause, diagnose } from '../diagnosis';
import type { Baseline } from './baseline';
import { quorateNodes, unfencedMachines } from './fencing';
import type { Flaw, Symptom } from './finding';
import { flawsBehind } from './flaws';
import type { StressFault } from './scenarios';
import type { Run } from './symptoms';

export async function causesOf(symptom: Symptom, run: Run): Promise<(Cause | Flaw)[]> {
  const diagnosed = (await diagnosisOf(symptom, run)).filter(
    (cause) => !run.faults.some((fault) => restates(cause, fault)),
  );
  const causes = [...flawsBehind(symptom, run), ...diagnosed];
  return [...new Map(causes.map((cause) => [cause.text.en, cause])).values()];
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

async function diagnosisOf(symptom: Symptom, run: Run): Promise<Cause[]> {
  const { world, observer } = run;
  const { baseline } = observer;
  switch (symptom.kind) {
    case 'not-running':
      return diagnose(world, { kind: 'resource', resource: symptom.service });
    case 'not-recovered':
      return outageCauses(symptom.service, run);
    case 'cannot-start':
      return diagnose(world, { kind: 'resource', resource: symptom.resource, node: symptom.machine });
    case 'not-rejoined':
      return diagnose(world, { kind: 'membership', node: symptom.machine });
    case 'not-taken-over':
      return diagnose(world, { kind: 'resource', resource: symptom.service, node: symptom.machine });
    case 'unreachable': {
      const { address, port } = symptom;
      const from = baseline.endpoints.find((endpoint) => endpoint.address === address)?.client ?? '';
      return diagnose(world, { kind: 'connection', from, host: address, port: port ?? undefined });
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
