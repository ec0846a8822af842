import type { Symptom } from '../../analysis/diagnosis/cause';
import { experiment, pauseOf } from '../../analysis/diagnosis/experiment';
import { fenceFlawsOf } from '../../analysis/diagnosis/fence-methods';
import { type FenceOutcome, peersOf, tryFencing } from '../../analysis/diagnosis/fence-trial';
import { clustersOf, findNode } from '../../analysis/facts/clusters';
import { startsBefore } from '../../analysis/facts/ordering';
import { findResources, primitivesIn } from '../../analysis/facts/primitives';
import { selectedResources } from '../../analysis/facts/selected-resources';
import type { Fault } from '../../faults/fault';
import type { Pause } from '../../kernel/runtime';
import { connect, ping } from '../../network/reach';
import { resolveHost } from '../../network/resolve';
import { quoteSingle } from '../../shell/bash/quote';
import { familyLoader } from '../../simulation/families';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import { performAction } from './actions';
import { type Failure, NO_CLUSTER, noNode, noResource } from './failure';
import { unwatched } from './invariants';
import { withMachines } from './machine-references';
import { restorePrograms } from './packaged-programs';

type Of<Kind extends keyof Behaviour> = NonNullable<Behaviour[Kind]>;

const failure = (text: Translated, symptom?: Symptom): Failure => ({ reason: text, symptom });

/**
 * Null if the world behaves as described. `earlier` are the moments of the trial that led to it. Throws MistakeError if a
 * reference stands for no machine.
 */
export async function behaviourFailure(
  behaviour: Behaviour,
  world: World,
  earlier: readonly World[] = [],
  pause?: Pause,
): Promise<Failure | null> {
  if (behaviour.works) return works(behaviour.works, world, earlier);
  if (behaviour.stillWorks) return (await import('./still-works')).earlierServiceFailure(behaviour.stillWorks, world);
  if (behaviour.notReused) return (await import('./reuse')).reuseFailure(behaviour.notReused, world);
  if (behaviour.fenceable) return fenceable(withMachines(behaviour.fenceable, world), world, pause);
  if (behaviour.running) return running(withMachines(behaviour.running, world), world);
  if (behaviour.mayRun) return mayRun(withMachines(behaviour.mayRun, world), world);
  if (behaviour.takesOver) return takesOver(withMachines(behaviour.takesOver, world), world, pause);
  if (behaviour.keeps) return (await import('./kept')).keptFailure(behaviour.keeps, world);
  if (behaviour.servedAt) return servedAt(behaviour.servedAt, world);
  if (behaviour.reachable) return (await import('./reachable')).reachFailure(behaviour.reachable, world);
  if (behaviour.exports)
    return (await import('./exported')).exportFailure(withMachines(behaviour.exports, world), world);
  if (behaviour.admits)
    return (await import('./admits')).admissionFailure(withMachines(behaviour.admits, world), world);
  if (behaviour.startsBefore) return ordered(behaviour.startsBefore, world);
  if (behaviour.state) return (await import('./state')).stateFailure(behaviour.state, world);
  if (behaviour.reviewed) return reviewed(behaviour.reviewed, world);
  if (behaviour.unharmed) return (await import('./unharmed')).harmDone(behaviour.unharmed, world);
  if (behaviour.brokenBy) return (await import('./timing/broken-by')).unbroken(behaviour.brokenBy, world);
  if (behaviour.withstands)
    return (await import('./timing/withstands')).searchFailure(behaviour.withstands, world, pause);
  return behaviour.survives ? survives(behaviour.survives, world) : null;
}

/** A copy of the world with a fault. Throws MistakeError if that is impossible. */
async function withFault(world: World, fault: Fault): Promise<World> {
  const sandbox = new Sandbox(unwatched(world));
  await performAction(sandbox, { fault });
  return sandbox.world;
}

const EXTREME_DELAYS = ['shortest', 'longest'] as const;

const EVERY_DELAY: Translated = {
  ko: '무작위 지연이 가장 짧을 때와 가장 길 때 모두 이 제한을 지켜야 합니다.',
  en: 'The limit must hold for both the shortest and the longest random delay.',
};

async function fenceable(wanted: Of<'fenceable'>, present: World, pause?: Pause): Promise<Failure | null> {
  const {
    node,
    notBefore = 0,
    within = Number.POSITIVE_INFINITY,
    despite,
  } = typeof wanted === 'string' ? { node: wanted } : wanted;
  const world = despite ? await withFault(present, despite) : present;
  const all = clustersOf(world).flatMap(({ nodes }) => nodes.map(({ machine }) => machine.name));
  if (all.length === 0) return NO_CLUSTER;

  const triesExtremes = notBefore > 0 || Number.isFinite(within);
  for (const name of node === 'all' ? new Set(all.sort()) : [node]) {
    const found = findNode(world, name);
    if (!found) return noNode(name);

    const isRandom =
      triesExtremes && primitivesIn(found.cluster.cib).some(({ parameters }) => parameters.pcmk_delay_max);
    const draws = isRandom ? EXTREME_DELAYS.map((fenceDelay) => ({ ...world, fenceDelay })) : [world];

    for (const draw of draws) {
      const outcome = await tryFencing(draw, found.cluster, found.node, pause ?? pauseOf(world));
      if (outcome.is !== 'fenced') {
        const isLasting = peersOf(found.cluster, found.node).length > 0;
        return { reason: unfenced(name, outcome), symptom: { kind: 'fencing', node: name }, isLasting };
      }

      const reason = mistimed(name, outcome.seconds, notBefore, within);
      if (reason) return failure(isRandom ? joined(reason, EVERY_DELAY) : reason);
    }

    const [flaw] = await fenceFlawsOf(world, found.cluster, found.node, pause);
    if (flaw) return { reason: flaw.text, symptom: { kind: 'fencing', node: name }, isLasting: true };
  }
  return null;
}

function mistimed(name: string, seconds: number, notBefore: number, within: number): Translated | null {
  if (seconds < notBefore)
    return {
      ko: `${name} 노드가 ${notBefore}초도 지나기 전에 펜싱됩니다.`,
      en: `${name} is fenced in less than ${notBefore} s.`,
    };
  if (seconds > within)
    return {
      ko: `${name} 노드를 펜싱하는 데 ${within}초 넘게 걸립니다.`,
      en: `Fencing ${name} takes more than ${within} s.`,
    };
  return null;
}

export function unfenced(name: string, outcome: FenceOutcome): Translated {
  if (outcome.is === 'disabled') return { ko: '펜싱이 꺼져 있습니다.', en: 'Fencing is disabled.' };
  if (outcome.is === 'failed' && outcome.isFalseSuccess)
    return {
      ko: `${name} 노드가 아직 실행 중인데도 펜싱되었다고 보고됩니다.`,
      en: `${name} is reported as fenced while it is still running.`,
    };
  if (outcome.is === 'failed' && outcome.isLate)
    return {
      ko: `${name} 노드의 펜싱이 제한 시간 안에 끝나지 않습니다.`,
      en: `Fencing ${name} doesn't finish within the time limit.`,
    };
  return outcome.is === 'wrong-machine'
    ? {
        ko: `${name} 노드를 펜싱하면 ${outcome.machine} 머신이 꺼집니다.`,
        en: `Fencing ${name} powers off ${outcome.machine}.`,
      }
    : { ko: `${name} 노드를 펜싱할 수 없습니다.`, en: `${name} can't be fenced.` };
}

function running(wanted: Of<'running'>, world: World): Failure | null {
  const { resource, on } = typeof wanted === 'string' ? { resource: wanted, on: undefined } : wanted;
  const found = selectedResources(world, resource);
  if (found.length === 0) return noResource(resource);
  for (const { id, machines, failed } of found) {
    const symptom = { kind: 'resource', resource: id, node: on } as const;
    if (machines.length === 0 || failed)
      return failure({ ko: `${id} 리소스가 실행되고 있지 않습니다.`, en: `${id} is not running.` }, symptom);
    if (on !== undefined && !machines.includes(on)) {
      const actual = machines.join(', ');
      return failure(
        {
          ko: `${id} 리소스가 ${actual}에서 실행되고 ${on}에서는 실행되지 않습니다.`,
          en: `${id} runs on ${actual}, not on ${on}.`,
        },
        symptom,
      );
    }
  }
  return null;
}

async function works(selector: Of<'works'>, world: World, earlier: readonly World[]): Promise<Failure | null> {
  const { primitives } = findResources(world, selector) ?? {};
  if (!primitives) return noResource(selector);
  const { complaintOf, observeRun } = await import('./client');
  const [first = world, ...later] = [...earlier, world];
  const { services } = observeRun([first, ...later]);
  for (const { id, parents } of primitives) {
    const state = services.find(({ service }) => service.id === (parents[0] ?? id));
    const reason = state && complaintOf(state);
    if (reason) return { reason, symptom: { kind: 'resource', resource: id } };
    // The judge leaves out fence devices, and the disabled members of a group.
    const stopped = !state?.service.primitives.some((each) => each.id === id) && running(id, world);
    if (stopped) return stopped;
  }
  return null;
}

async function mayRun({ resource, on }: Of<'mayRun'>, world: World): Promise<Failure | null> {
  if (!findResources(world, resource)) return noResource(resource);
  if (!findNode(world, on)) return noNode(on);
  const { restrictionCauses } = await import('../../analysis/diagnosis/placement');
  const [cause] = restrictionCauses(world, resource, on);
  if (!cause) return null;
  return failure(
    {
      ko: `클러스터가 ${cause.resource} 리소스를 ${on} 노드로 옮길 수 없습니다.`,
      en: `The cluster can't move ${cause.resource} to ${on}.`,
    },
    { kind: 'restriction', resource, node: on },
  );
}

async function takesOver(
  { resource, on, only }: Of<'takesOver'>,
  world: World,
  pause?: Pause,
): Promise<Failure | null> {
  const { cluster } = findResources(world, resource) ?? {};
  if (!cluster) return noResource(resource);

  const { exclusionFailure, takeoverFailure } = await import('./takeover');
  const all = cluster.nodes.map((node) => node.machine.name);
  const wanted = on === 'all' ? all : [on].flat();

  for (const machine of only ? all.filter((name) => !wanted.includes(name)) : []) {
    const failed = await exclusionFailure(resource, machine, world, pause);
    if (failed) return failed;
  }

  for (const machine of wanted) {
    const failed =
      (await mayRun({ resource, on: machine }, world)) ?? (await takeoverFailure(resource, machine, world, pause));
    if (failed) return failed;
  }
  return null;
}

async function servedAt({ address, pattern, ...client }: Of<'servedAt'>, world: World): Promise<Failure | null> {
  const from = withMachines(client.from, world);
  const [, scheme, host = address, given] = /^(?:(https?):\/\/)?([^/:]+)(?::(\d+))?(?:\/|$)/.exec(address) ?? [];
  const port = given === undefined ? scheme && (scheme === 'https' ? 443 : 80) : Number(given);
  const [ip] = resolveHost(world, from, host);
  const way = ip === undefined ? null : port ? connect(world, from, ip, port, 'tcp') : ping(world, from, ip);
  if (ip === undefined || way?.kind !== 'connected') {
    const symptom = { kind: 'connection', from, host, port: port || undefined } as const;
    return failure(
      { ko: `${from}에서 ${address}에 연결할 수 없습니다.`, en: `${from} can't connect to ${address}.` },
      symptom,
    );
  }
  const complaint = (await import('./client')).complaintAt(world, from, ip, port || null);
  const symptom = scheme ? ({ kind: 'request', from, url: address } as const) : undefined;
  if (complaint) return { reason: complaint, symptom };
  if (!scheme) return null;
  const request = { machine: from, text: `curl -fksSL -m 30 ${quoteSingle(address)}` };
  const prepare = (sandbox: Sandbox) => restorePrograms(sandbox, 'curl');
  const answer = await experiment(world, request, { prepare });
  if (answer?.status !== 0) {
    const said = answer?.stderr.trim() ?? '';
    return failure(
      {
        ko: `${from}에서 보낸 ${address} 요청이 실패합니다: ${said}`,
        en: `A request from ${from} for ${address} fails: ${said}`,
      },
      symptom,
    );
  }
  return (pattern?.test(answer.stdout) ?? true)
    ? null
    : failure({
        ko: `${address}의 내용이 기대한 것과 다릅니다.`,
        en: `${address} serves something other than what is expected.`,
      });
}

function ordered(selectors: Of<'startsBefore'>, world: World): Failure | null {
  let earlier: readonly string[] = [];
  for (const selector of selectors) {
    const found = findResources(world, selector);
    if (!found) return noResource(selector);
    const later = found.primitives.map(({ id }) => id);
    for (const first of earlier) {
      const next = later.find((id) => !startsBefore(found.cluster.cib, first, id));
      if (next !== undefined)
        return failure({
          ko: `${next} 리소스가 ${first}의 시작을 기다리지 않습니다.`,
          en: `Nothing makes ${first} start before ${next}.`,
        });
    }
    earlier = later;
  }
  return null;
}

async function reviewed(wanted: Of<'reviewed'>, world: World): Promise<Failure | null> {
  const { RULE_IDS } = await import('../../analysis/review/index');
  const { reviewWithTrials } = await import('../../analysis/review/tried-fencing');
  // The review reads disks through their drivers, which a world that hasn't run yet may lack.
  await familyLoader.missing(world);
  const { rules, findings } = await reviewWithTrials(world);
  const ids =
    wanted === 'all' ? RULE_IDS : 'except' in wanted ? RULE_IDS.filter((id) => !wanted.except.includes(id)) : wanted;
  // Only the rules about iSCSI apply without a cluster.
  if (ids.some((id) => !rules.includes(id))) return NO_CLUSTER;
  const first = findings.find(({ rule }) => ids.some((id) => id === rule));
  return first ? { reason: first.text, rule: first } : null;
}

async function survives(kinds: Of<'survives'>, world: World): Promise<Failure | null> {
  if (clustersOf(world).length === 0) return NO_CLUSTER;
  return (await import('./stress-check')).stressFailure(kinds, world);
}
