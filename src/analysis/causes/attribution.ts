/** Finds causes by experiment: a suspect is the cause if the symptom is gone when the scenario is repeated after its cure. */

import { groupBy } from '../../kernel/group';
import { type Cause, keyOf } from '../diagnosis/cause';
import { distinctBy } from '../review/rule';
import type { Baseline } from '../stress/baseline';
import { type Explanation, type Finding, isWeakness, symptomKey } from '../stress/finding';
import { Fork } from '../stress/fork';
import { symptomText } from '../stress/messages';
import { type Play, playScenario } from '../stress/play';
import type { ScenarioResult } from '../stress/run';
import { afterCures, commandsOf } from './cure';
import { brokenIn, causesBehind, suspectsOf } from './suspects';
import { weaknessesOf } from './weaknesses';

/** Each attempt costs a scenario, so only the likeliest suspects are tried alone, and the rest together with them. */
const ALONE_MAX = 3;
const TOGETHER_MAX = 12;

/** The causes of each finding of a result. On the way in, a finding's `causes` are its suspects. */
export async function attribute(baseline: Baseline, result: ScenarioResult): Promise<Explanation[][]> {
  const { findings } = result;
  const broken = findings.length > 0 ? await brokenIn(baseline) : [];
  const common = new Experiment(baseline, result, findings, broken);
  const causes: Explanation[][] = [];
  const alone = (finding: Finding) => new Experiment(baseline, result, [finding], []);
  for (const finding of findings) causes.push(await (isWeakness(finding) ? alone(finding) : common).explain(finding));
  return causes;
}

/** What another cause leaves behind, and what has to be cleared after that one's cure. */
const isAftermath = ({ kind }: Cause) => kind === 'fail-count' || kind === 'node-offline';

/** What says little more than the symptom does. */
const isVague = ({ kind }: Cause) => kind === 'no-quorum' || kind === 'agent-failed';

/** No scenario has an intruder, so these explain none. */
const OF_SECURITY = ['open-export', 'open-target', 'corosync-unauthenticated'];

const isOfClient = ({ kind }: Finding) => kind === 'lost-writes' || kind === 'session-broken';

const idleClients = (baseline: Baseline) => new Fork(baseline).write().untried.length;

const weaknessKeys = (baseline: Baseline) => weaknessesOf(baseline).map(keyOf);

/** The values of the fields, among which are the names of resources and machines. */
const namesIn = (items: readonly object[]): unknown[] => items.flatMap((item) => Object.values(item).flat());

class Experiment {
  readonly #baseline: Baseline;
  readonly #result: ScenarioResult;
  readonly #findings: readonly Finding[];
  readonly #plays = new Map<Baseline, Play>();
  /** Those that the evidence points to, the likeliest first. */
  readonly #likely: Cause[];
  readonly #others: readonly Cause[];

  constructor(baseline: Baseline, result: ScenarioResult, findings: readonly Finding[], broken: readonly Cause[]) {
    this.#baseline = baseline;
    this.#result = result;
    this.#findings = findings;
    const weaknesses = weaknessesOf(baseline);
    const evidence = [...findings.flatMap(({ causes }) => causes), ...broken];
    const names = namesIn([...findings, ...result.faults, ...evidence]);
    for (const { id, primitives } of baseline.topology.services)
      if (names.includes(id)) names.push(...namesIn(primitives));
    const relevance = ({ kind, resources = [], machines = [] }: Cause) =>
      [[kind], resources, machines].filter((some) => some.some((name) => names.includes(name))).length +
      Number(resources.length + machines.length === 0);
    const own = weaknesses.find((each) => findings.some((finding) => symptomKey(finding) === keyOf(each)));
    const related = weaknesses
      .filter((each) => relevance(each) && !OF_SECURITY.includes(each.kind))
      .sort((a, b) => relevance(b) - relevance(a));
    this.#likely = own && !isAftermath(own) ? [own] : [...related, ...evidence];
    this.#others = own ? [] : weaknesses.filter((each) => !relevance(each));
  }

  async explain(finding: Finding): Promise<Explanation[]> {
    // A cure for the whole scenario comes first. One for a single symptom may only have moved the service out of the way.
    let cures = (await this.#search(this.#findings)) ?? (await this.#search([finding]));
    if (!cures) return this.#unrefuted(finding);
    for (const cause of cures.toReversed().sort((a, b) => Number(isAftermath(a)) - Number(isAftermath(b)))) {
      const rest: Cause[] = cures.filter((each) => each !== cause);
      // Clearing what a cause has left behind is part of its cure, even if this symptom goes without that.
      const behind = (await causesBehind(this.#baseline.world, cause)).map(keyOf);
      if (rest.some((each) => behind.includes(keyOf(each)))) continue;
      if (await this.#helps(rest, [finding])) cures = rest;
    }
    return this.#proved(cures, symptomKey(finding));
  }

  /** Some suspects whose cures together remove the symptoms. */
  async #search(symptoms: readonly Finding[], isFirstRound = true): Promise<Cause[] | undefined> {
    const curable = [...this.#likely, ...this.#others].filter((each) => commandsOf(each).length > 0);
    const cureOf = (cause: Cause) => JSON.stringify(commandsOf(cause));
    // Of suspects with the same cure, the one about the failing resource explains most.
    const isNamed = ({ resources = [] }: Cause) => resources.some((id) => namesIn(symptoms).includes(id));
    const suspects = [...groupBy(curable, cureOf)].map(([, alike]) => alike.find(isNamed) ?? alike[0]);
    const aftermath = distinctBy(suspects.filter(isAftermath), keyOf);
    const roots = suspects.filter((each) => !isAftermath(each));
    for (const root of roots.slice(0, ALONE_MAX))
      for (const cures of [[root, ...aftermath], [root]]) if (await this.#helps(cures, symptoms)) return cures;
    const all: Cause[] = [];
    for (const cause of [...roots.slice(0, TOGETHER_MAX), ...aftermath])
      if (await afterCures(this.#baseline, [...all, cause])) all.push(cause);
    for (const cures of [all, aftermath]) if (await this.#helps(cures, symptoms)) return cures;
    // One cause can hide another, which shows only once the first is cured.
    const cured = isFirstRound && all.length > 0 && (await afterCures(this.#baseline, all));
    const play = cured && this.#plays.get(cured);
    if (!play) return undefined;
    const run = { world: play.fork.world, observer: play.fork.observer, faults: this.#result.faults };
    for (const symptom of play.symptoms) this.#likely.push(...(await suspectsOf(symptom, run)));
    return this.#search(symptoms, false);
  }

  async #helps(cures: readonly Cause[], symptoms: readonly Finding[]): Promise<boolean> {
    const cured = cures.length > 0 && (await afterCures(this.#baseline, cures));
    if (!cured) return false;
    const keys = symptoms.map(symptomKey);
    // Trading one weakness or symptom for a new one is no cure.
    const isBetter = (before: string[], after: string[]) =>
      after.every((key) => before.includes(key) && !keys.includes(key));
    if (symptoms.every(isWeakness)) return isBetter(weaknessKeys(this.#baseline), weaknessKeys(cured));
    const play = this.#plays.get(cured) ?? (await playScenario(cured, this.#result));
    this.#plays.set(cured, play);
    // A client that can no longer write has no writes to lose.
    if (symptoms.some(isOfClient) && idleClients(cured) > idleClients(this.#baseline)) return false;
    return !play.skip && isBetter(this.#findings.map(symptomKey), play.symptoms.map(symptomKey));
  }

  async #proved(cures: readonly Cause[], symptom: string): Promise<Explanation[]> {
    const left = weaknessKeys((await afterCures(this.#baseline, cures)) as Baseline);
    const removes = weaknessKeys(this.#baseline).filter((key) => !left.includes(key));
    const roots = cures.every(isAftermath) ? cures : cures.filter((each) => !isAftermath(each));
    const cleanup = cures.filter((each) => !roots.includes(each)).flatMap(commandsOf);
    const { id: scenario, title } = this.#result;
    const proof = { scenario, title, isReplay: !this.#findings.every(isWeakness), isJoint: roots.length > 1, removes };
    const causes: Explanation[] = [];
    for (const cause of roots) {
      const others = proof.isJoint && (await afterCures(this.#baseline, cures.toSpliced(cures.indexOf(cause), 1)));
      const own = others && this.#plays.get(others)?.symptoms.find((each) => symptomKey(each) === symptom);
      const effect = own && own.kind !== 'rule' ? symptomText(own) : undefined;
      causes.push({ key: keyOf(cause), ...cause, commands: [...commandsOf(cause), ...cleanup], proof, effect });
    }
    return causes;
  }

  /** The likely suspects, except those whose cure was applied and changed nothing. An old fail count that decides stands alone. */
  async #unrefuted(finding: Finding): Promise<Explanation[]> {
    const causes: Explanation[] = [];
    const before = weaknessKeys(this.#baseline);
    for (const [key, [cause]] of groupBy(this.#likely, keyOf)) {
      if (isAftermath(cause) && !(cause.kind === 'fail-count' && before.includes(key))) continue;
      const cured = commandsOf(cause).length > 0 && (await afterCures(this.#baseline, [cause]));
      const play = cured && this.#plays.get(cured);
      const isGone = play && !play.symptoms.map(symptomKey).includes(symptomKey(finding));
      const suspect = { key, ...cause, fix: undefined, commands: undefined };
      if (isAftermath(cause) && isGone && !play.skip) return [suspect];
      // A cure that brings a new weakness was incomplete, so its failure proves nothing.
      const isComplete = cured && weaknessKeys(cured).every((each) => before.includes(each));
      if (!isAftermath(cause) && (!isComplete || key === symptomKey(finding) || isGone)) causes.push(suspect);
    }
    return causes.sort((a, b) => Number(isVague(a)) - Number(isVague(b)));
  }
}
