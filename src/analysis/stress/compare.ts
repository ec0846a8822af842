/** Whether a repaired cluster is in any way worse than it was before the damage. */

import { weakMemoizeBy } from '../../kernel/memoize';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { endpointText } from '../judge/messages';
import { type Baseline, type BaselineOptions, baselineOf } from './baseline';
import type { Finding } from './finding';
import { REVIEW } from './review-row';
import { openQuestionOf, runScenario, type ScenarioResult } from './run';
import { scenarioText } from './scenario-text';
import { type FaultKind, OF_HOLDER, type Scenario, scenariosOf } from './scenarios';
import { isSequel } from './sequel';

export interface Regression {
  /** What was tried, and what was seen. It names no cause. */
  readonly text: Translated;
  /** The scenario in the repaired cluster, if there is one. */
  readonly result?: ScenarioResult;
}

/** An outage may be this much longer than in the healthy cluster. That covers one default monitor interval. */
const SLACK_MS = 60_000;

/** Roughly by what they cost, and by how often they find something. */
const ORDER: readonly (FaultKind | undefined)[] = [
  undefined,
  'dependency',
  'kill',
  'move',
  'uplink',
  'storage-path',
  'quorum-device',
  'power-off',
  'split',
  'reboot',
];
const rankOf = ({ faults: [first] }: Scenario) =>
  ORDER.includes(first?.kind) ? ORDER.indexOf(first?.kind) : ORDER.length;

/** Scenarios that stand for a part of the cluster: a node, a path to its disks, its quorum device. */
const PARTS: readonly FaultKind[] = ['power-off', 'storage-path', 'quorum-device'];

/**
 * Yields what is worse, the cheapest to find first, so stop at the first if that is enough. A scenario is run in the
 * healthy cluster only if the repaired one doesn't pass it well. The review is included unless `review` is false.
 */
export async function* regressions(
  healthyWorld: World,
  repairedWorld: World,
  { review = true, ...options }: BaselineOptions & { readonly review?: boolean } = {},
): AsyncGenerator<Regression> {
  const healthy = await baselineOf(healthyWorld, options);
  const repaired = await baselineOf(repairedWorld, options);
  for (const text of missingParts(healthy, repaired)) yield { text };
  const scenarios = scenariosOf(repaired, { review }).sort((a, b) => rankOf(a) - rankOf(b));
  for (const scenario of scenarios) {
    const result = await runUnexplained(repaired, scenario);
    const isSlow = result.outages.some(({ ms }) => ms > SLACK_MS);
    if (isUneventful(result) && !isSlow && !openQuestionOf(result, repaired)) continue;
    const regression = await regressionOf(result, healthy);
    if (regression) yield regression;
  }
}

function* missingParts(healthy: Baseline, repaired: Baseline): Generator<Translated> {
  const ids = scenariosOf(repaired, { kinds: PARTS }).map(({ id }) => id);
  for (const { id, faults } of scenariosOf(healthy, { kinds: PARTS })) {
    const [fault] = faults;
    if (ids.includes(id) || !fault || !('machine' in fault)) continue;
    const { machine } = fault;
    if (fault.kind === 'power-off')
      yield { ko: `${machine} 노드가 클러스터에 없습니다.`, en: `${machine} is not in the cluster.` };
    else if (fault.kind === 'quorum-device')
      yield {
        ko: `쿼럼 장치 ${machine}에 연결되어 있지 않습니다.`,
        en: `The quorum device on ${machine} is not in use.`,
      };
    else if (fault.kind === 'storage-path' && ids.includes(`power-off:${machine}`))
      yield {
        ko: `${machine} 노드에서 ${fault.network} 네트워크를 거쳐 디스크로 가는 경로가 없습니다.`,
        en: `${machine} has no path to its disks over ${fault.network}.`,
      };
  }
  for (const { address, port } of healthy.endpoints) {
    const at = endpointText(address, port);
    if (!repaired.endpoints.some((each) => each.address === address && (port === null || each.port === port)))
      yield { ko: `${at}에서 제공하던 서비스가 없습니다.`, en: `Nothing is served at ${at} any more.` };
  }
}

const runUnexplained = (baseline: Baseline, scenario: Scenario) => runScenario(baseline, scenario, { explain: false });
const resultIn = weakMemoizeBy(runUnexplained, ({ id }) => id);

/** The same scenario or, since services may have moved or been renamed, those of its kind. */
async function counterparts(healthy: Baseline, { id, faults }: Scenario): Promise<ScenarioResult[]> {
  const fault = faults.at(-1);
  const all = scenariosOf(healthy);
  const same = all.filter((each) => each.id === id);
  const scenarios = same.length > 0 ? same : all.filter(({ faults: [other] }) => other?.kind === fault?.kind);
  const found: ScenarioResult[] = [];
  for (const scenario of scenarios) found.push(await resultIn(healthy, scenario));
  return found;
}

/** Some scenarios are chosen by where the service runs, so the healthy cluster's list may lack the one that shows a weakness. */
async function findingsElsewhere(healthy: Baseline, { id, faults }: Scenario): Promise<Finding[]> {
  const last = faults.at(-1);
  // What a healthy mirror loses behind a blocked port excuses no loss without one.
  const isComparable = ({ faults: [first] }: Scenario) =>
    first?.kind !== 'replication' || faults[0]?.kind === first.kind;
  const scenarios = scenariosOf(healthy).filter(
    (each) => isSequel(each) && isComparable(each) && each.faults.at(-1)?.kind === last?.kind,
  );
  const isOnNode = last && 'machine' in last && healthy.topology.nodes.some(({ machine }) => machine === last.machine);
  if (isOnNode && (isSequel({ faults }) || OF_HOLDER.some((kind) => kind === last.kind)))
    scenarios.push({ id, faults });

  const found: Finding[] = [];
  for (const scenario of scenarios) found.push(...(await resultIn(healthy, scenario)).findings);
  return found;
}

async function regressionOf(result: ScenarioResult, healthy: Baseline): Promise<Regression | undefined> {
  const { id, title, verdict, faults } = result;
  const told = (seen: Translated): Regression => ({
    result,
    text: id === REVIEW ? seen : joined(seen, scenarioText(title)),
  });
  if (verdict === 'skipped') {
    const [fault] = faults;
    const wasPossible = fault?.kind === 'move' && (await couldHost(healthy, fault.service, fault.machine));
    if (!wasPossible) return undefined;
    const { service, machine } = fault;
    const ko = `정상 클러스터에서는 ${service} 리소스를 ${machine} 노드로 옮길 수 있었지만, 지금은 제약 조건이나 용량 때문에 옮길 수 없습니다.`;
    const en = `Constraints or capacity keep ${service} off ${machine}, where the healthy cluster could run it.`;
    return { result, text: { ko, en } };
  }
  const before = await counterparts(healthy, result);
  const known = before.flatMap(({ findings }) => findings);
  if (result.findings.length > 0) known.push(...(await findingsElsewhere(healthy, result)));
  const added = result.findings.find((finding) => !known.some((other) => covers(other, finding)));
  if (added) return told(added.text);
  const question = openQuestionOf(result, healthy);
  if (question && !before.some(({ verdict }) => verdict !== 'passed')) return told(question);
  const ofKind = () => counterparts(healthy, { id: '', faults });
  const [point] = result.singlePoints;
  // Which node has the service decides whether the loss of a single point shows, so it is looked for in all of them.
  if (point && !(await ofKind()).some(({ singlePoints }) => singlePoints.length > 0)) return told(point.text);
  // The outage of a reboot or a sequel grows with each move, and how many there are depends on where the services began.
  if (!isUneventful(result) || faults[0]?.kind === 'reboot' || isSequel(result)) return undefined;
  const longest = Math.max(0, ...(await ofKind()).flatMap(({ outages }) => outages.map(({ ms }) => ms)));
  const slow = result.outages.find(({ ms }) => ms > longest + SLACK_MS);
  if (!slow) return undefined;
  const [now, then] = [slow.ms, longest].map((ms) => Math.round(ms / 1000));
  return told({
    ko: `${slow.service} 서비스가 ${now}초 동안 중단됩니다. 정상일 때는 ${then}초였습니다.`,
    en: `${slow.service} is down for ${now} s, against ${then} s in the healthy cluster.`,
  });
}

/** Whether the healthy cluster could run a service of that id on a node. */
async function couldHost(healthy: Baseline, service: string, machine: string): Promise<boolean> {
  const state = healthy.observation.services.find((each) => each.service.id === service);
  if (!state) return false;
  if (state.holders.includes(machine)) return true;
  const move = scenariosOf(healthy, { kinds: ['move'] }).find(({ id }) => id === `move:${service}:${machine}`);
  return move !== undefined && (await resultIn(healthy, move)).verdict !== 'skipped';
}

/** A broken rule is worse if it now concerns further resources or machines. */
function covers(known: Finding, finding: Finding): boolean {
  if (known.kind !== 'rule' || finding.kind !== 'rule') return known.kind === finding.kind;
  const within = (some: readonly string[] = [], all: readonly string[] = []) =>
    some.every((each) => all.includes(each));
  return (
    known.key === finding.key && within(finding.resources, known.resources) && within(finding.machines, known.machines)
  );
}

const isUneventful = ({ verdict }: ScenarioResult) => verdict === 'passed' || verdict === 'unjudged';
