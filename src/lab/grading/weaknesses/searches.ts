import { FENCE_FLAW_ADVICE, fenceFlawsOf } from '../../../analysis/diagnosis/fence-methods';
import { isFencingEnabled, tryFencing } from '../../../analysis/diagnosis/fence-trial';
import { clustersOf, findNode } from '../../../analysis/facts/clusters';
import { unitFacts } from '../../../analysis/facts/units';
import { worldFacts } from '../../../analysis/facts/world-facts';
import { reviewCluster } from '../../../analysis/review';
import { unprotectedDependencies } from '../../../analysis/stress/dependencies';
import { scenarioTitle, symptomText } from '../../../analysis/stress/messages';
import { playScenario } from '../../../analysis/stress/play';
import { isRestricted } from '../../../analysis/stress/restrictions';
import { scenariosOf } from '../../../analysis/stress/scenarios';
import { isServed, type Takeover, tryTakeover } from '../../../analysis/stress/takeover';
import { inBoth, joined } from '../../../text/translated';
import { unfenced } from '../behaviours';
import { NO_CLUSTER } from '../failure';
import { takeoverText } from '../takeover';
import { costlyCrashes } from './crashes';
import type { Search, Weakness } from './weakness';

/** With a greater difference between the times that two nodes take to fence each other, there is no race to try. */
const RACE_S = 3;

export const brokenRules: Search = async ({ world }) =>
  reviewCluster(world).findings.map(({ rule, key, resources, machines, text, reason, cure, commands }) => ({
    id: rule,
    key,
    resources,
    machines,
    text,
    advice: joined(reason, cure),
    commands,
  }));

/** The review reports only a cluster that starts at boot on some nodes and not on others. */
const manualStarts: Search = async ({ world }) =>
  clustersOf(world)
    .filter(({ nodes }) => !nodes.some(({ machine }) => unitFacts(machine, 'pacemaker').enabled))
    .map(() => ({
      id: 'manual-start',
      text: { ko: '어느 노드도 부팅할 때 클러스터를 시작하지 않습니다.', en: 'No node starts the cluster at boot.' },
      advice: {
        ko: '펜싱이나 정전 뒤에 노드가 저절로 돌아오지 않습니다. `pcs cluster enable --all`을 실행합니다.',
        en: 'After fencing or a power cut, the nodes stay out. Run `pcs cluster enable --all`.',
      },
    }));

/** What is switched off passes every rule and trial. */
const switchedOff: Search = async ({ world, observation }) => {
  const isConfigured = Object.values(worldFacts(world).machines).some(({ cluster }) => cluster.configured);
  if (isConfigured && clustersOf(world).length === 0) return [{ id: 'cluster-stopped', text: NO_CLUSTER.reason }];
  return observation.services
    .flatMap<{ id: string }>(({ service }) => (service.isDisabled ? [service] : service.disabled))
    .map(({ id }) => ({
      id: 'resource-disabled',
      resources: [id],
      text: { ko: `${id} 리소스가 비활성화되어 있습니다.`, en: `${id} is disabled.` },
      advice: { ko: '활성화하거나, 필요 없으면 삭제합니다.', en: "Enable it, or delete it if it isn't needed." },
    }));
};

const outages: Search = async (baseline) =>
  (await playScenario(baseline, { id: 'baseline', faults: [] })).symptoms.flatMap((symptom): Weakness[] => {
    if (symptom.kind === 'rule') return [];
    const resources = 'service' in symptom ? [symptom.service] : 'resource' in symptom ? [symptom.resource] : [];
    return [{ id: 'not-served', resources, text: symptomText(symptom) }];
  });

const dependencies: Search = async (baseline) =>
  unprotectedDependencies(baseline).map((each) => ({
    id: 'unprotected-dependency',
    resources: [each.user],
    text: symptomText({ kind: 'unprotected-dependency', ...each }),
  }));

const fencing: Search = async (baseline, matters, graded) => {
  const { world } = baseline;
  const found: Weakness[] = [];
  for (const cluster of clustersOf(world).filter((each) => isFencingEnabled(each) && each.nodes.length > 1)) {
    const seconds: number[] = [];
    for (const node of cluster.nodes) {
      const subject = { id: 'not-fenceable', machines: [node.machine.name] } as const;
      if (!matters(subject)) continue;
      // A goal has often tried it there already, and a success needn't be repeated.
      const earlier = graded && findNode(graded, node.name);
      const known = earlier && (await tryFencing(graded, earlier.cluster, earlier.node));
      const outcome = known?.is === 'fenced' ? known : await tryFencing(world, cluster, node);
      if (outcome.is === 'fenced') seconds.push(outcome.seconds);
      else found.push({ ...subject, text: unfenced(node.machine.name, outcome) });
    }
    const isClose = seconds.length === 2 && Math.max(...seconds) - Math.min(...seconds) <= RACE_S;
    if (!isClose || cluster.nodes.length !== 2 || !matters({ id: 'fence-race' })) continue;
    const scenario = scenariosOf(baseline, { kinds: ['split'] }).find(
      ({ faults: [fault] }) => fault?.kind === 'split' && fault.sides.flat().includes(cluster.machine.name),
    );
    for (const symptom of scenario ? (await playScenario(baseline, scenario)).symptoms : [])
      if (symptom.kind === 'fence-race') found.push({ id: 'fence-race', scenario, text: symptomText(symptom) });
  }
  return found;
};

/** A node that can't be fenced at all is left to `fencing`, which a lab may tolerate by itself. */
const falseFallbacks: Search = async ({ world }, matters) => {
  const found: Weakness[] = [];
  for (const cluster of clustersOf(world))
    for (const node of cluster.nodes) {
      const subject = { id: 'false-fencing', machines: [node.machine.name] } as const;
      const flaws = matters(subject) ? await fenceFlawsOf(world, cluster, node) : [];
      if (flaws.length === 0 || (await tryFencing(world, cluster, node)).is !== 'fenced') continue;

      const advice = joined(FENCE_FLAW_ADVICE.reason, FENCE_FLAW_ADVICE.cure);
      found.push(...flaws.map(({ devices, text }) => ({ ...subject, resources: devices, text, advice })));
    }
  return found;
};

export const takeovers: Search = async (baseline) => {
  const found: Weakness[] = [];
  for (const scenario of scenariosOf(baseline, { kinds: ['move'] })) {
    const [fault] = scenario.faults;
    if (fault?.kind !== 'move') continue;
    const { service, machine } = fault;
    const subject = { resources: [service], machines: [machine] };
    const takeover: Takeover = isRestricted(baseline, service, machine)
      ? { machine, outcome: 'forbidden', symptoms: [] }
      : await tryTakeover(baseline, service, machine);
    for (const symptom of takeover.symptoms)
      if (symptom.kind === 'lost-writes')
        found.push({ id: 'lost-writes', ...subject, text: symptomText(symptom), scenario });
    if (isServed(takeover)) continue;
    const text = takeoverText(service, takeover);
    if (takeover.outcome === 'not-served') found.push({ id: 'takeover-fails', ...subject, text, scenario });
    else found.push({ id: 'takeover-forbidden', ...subject, text });
  }
  return found;
};

const timedRules: Search = async (baseline) => {
  for (const scenario of scenariosOf(baseline, { kinds: ['rule-time'] }).filter(({ faults }) => faults.length > 0)) {
    const { symptoms } = await playScenario(baseline, scenario);
    if (symptoms.length === 0) continue;
    const today = await playScenario(baseline, { ...scenario, faults: scenario.faults.slice(1) });
    const symptom = symptoms.find(({ kind }) => !today.symptoms.some((other) => other.kind === kind));
    if (!symptom || symptom.kind === 'rule') continue;
    const text = inBoth((language) => `${scenarioTitle(scenario)[language]}: ${symptomText(symptom)[language]}`);
    return [{ id: 'timed-outage', scenario, text }];
  }
  return [];
};

/** Those that need no failover. */
export const QUICK_SEARCHES: readonly Search[] = [manualStarts, dependencies, fencing, falseFallbacks];

/** These follow the review. The cheapest come first. They also name causes, where the later ones show only effects. */
export const SEARCHES: readonly Search[] = [
  switchedOff,
  manualStarts,
  outages,
  dependencies,
  fencing,
  falseFallbacks,
  takeovers,
  costlyCrashes,
  timedRules,
];
