/** Finds causes by experiment: a suspect is the cause if the symptom is gone when the scenario is repeated after its cure. */

import { weakMemoize } from '../../kernel/memoize';
import { type Cause, keyOf } from '../diagnosis/cause';
import { distinctBy } from '../review/rule';
import { reviewWithTrials } from '../review/tried-fencing';
import type { Baseline } from '../stress/baseline';
import { type Explanation, type Finding, isWeakness, symptomKey } from '../stress/finding';
import { Fork } from '../stress/fork';
import { symptomText } from '../stress/messages';
import { type Play, playScenario } from '../stress/play';
import type { ScenarioResult } from '../stress/run';
import { afterCures, commandsOf } from './cure';
import { byRelevance, namesIn } from './relevance';
import { type CureAttempt, cureKey, isImprovement, onePerCure, remainingSuspects, rootsOf } from './rules';
import { brokenIn, causesBehind, suspectsOf } from './suspects';
import { isAftermath } from './traits';
import { weaknessesOf } from './weaknesses';

/** Each attempt costs a scenario, so only the likeliest suspects are tried alone, and then a few more with them. */
const ALONE_MAX = 3;
const TOGETHER_MAX = 12;

/** The causes of each finding of a result. On the way in, a finding's `causes` are its suspects. A cure must still pass `recheck`. */
export async function attribute(baseline: Baseline, result: ScenarioResult): Promise<Explanation[][]> {
  const { findings } = result;
  const broken = findings.length > 0 ? await brokenIn(baseline) : [];
  const common = new Experiment(baseline, result, findings, broken);
  const causes: Explanation[][] = [];
  const alone = (finding: Finding) => new Experiment(baseline, result, [finding], []);
  for (const finding of findings)
    causes.push(
      triedCause(baseline, finding) ?? (await (isWeakness(finding) ? alone(finding) : common).explain(finding)),
    );
  return causes;
}

/** What the review has found by a trial is its own cause, and has no cure to prove. */
function triedCause(baseline: Baseline, finding: Finding): Explanation[] | undefined {
  if (finding.kind !== 'rule' || weaknessKeys(baseline).includes(symptomKey(finding))) return undefined;

  const { rule, key, subject, resources, machines, text, cure } = finding;
  return [{ kind: rule, key, subject, resources, machines, text, cure }];
}

const isOfClient = ({ kind }: Finding) => kind === 'lost-writes' || kind === 'session-broken';

/** How many things the clients are unable to do before any fault, such as connecting or writing. */
const clientObstacles = weakMemoize((baseline: Baseline) => new Fork(baseline).write().untried.length);

const weaknessKeys = (baseline: Baseline) => weaknessesOf(baseline).map(keyOf);

/** The keys of the weaknesses that are gone after a cure, including those that the review finds only by a trial. */
async function removedBy(cured: Baseline, baseline: Baseline): Promise<string[]> {
  const allKeys = async (each: Baseline) => {
    const { findings } = await reviewWithTrials(each.world);
    return [...new Set([...weaknessKeys(each), ...findings.map(keyOf)])];
  };

  const left = await allKeys(cured);
  return (await allKeys(baseline)).filter((key) => !left.includes(key));
}

class Experiment {
  readonly #baseline: Baseline;
  readonly #result: ScenarioResult;
  readonly #findings: readonly Finding[];
  readonly #plays = new Map<Baseline, Play>();
  /** The cures that were tried, alone or with others. */
  readonly #tried = new Set<string>();
  /** Those that the evidence points to, the likeliest first. */
  readonly #likely: Cause[];
  readonly #others: readonly Cause[];

  constructor(baseline: Baseline, result: ScenarioResult, findings: readonly Finding[], broken: readonly Cause[]) {
    this.#baseline = baseline;
    this.#result = result;
    this.#findings = findings;

    const weaknesses = weaknessesOf(baseline);
    const evidence = [...findings.flatMap(({ causes }) => causes), ...broken];
    const clues = [...findings, ...result.faults, ...evidence];
    const { related, unrelated } = byRelevance(weaknesses, clues, baseline.topology.services);

    // A weakness that is the finding itself needs no other suspect, unless something else has left it behind.
    const own = weaknesses.find((each) => findings.some((finding) => symptomKey(finding) === keyOf(each)));
    this.#likely = own && !isAftermath(own) ? [own] : [...related, ...evidence];
    this.#others = own ? [] : unrelated;
  }

  async explain(finding: Finding): Promise<Explanation[]> {
    // A cure for the whole scenario comes first. One for a single symptom may only have moved the service out of the way.
    const cures = (await this.#search(this.#findings)) ?? (await this.#search([finding]));
    if (!cures) return this.#unrefuted(finding);

    return this.#proved(await this.#necessary(cures, finding), symptomKey(finding));
  }

  /** Drops each cure without which the symptom still goes: the least likely first, and the cleanups last. */
  async #necessary(sufficient: readonly Cause[], finding: Finding): Promise<readonly Cause[]> {
    let cures = sufficient;
    for (const cause of cures.toReversed().sort((a, b) => Number(isAftermath(a)) - Number(isAftermath(b)))) {
      const rest: Cause[] = cures.filter((each) => each !== cause);
      // Clearing what a cause has left behind is part of its cure, even if this symptom goes without that.
      const behind = (await causesBehind(this.#baseline.world, cause)).map(keyOf);
      if (rest.some((each) => behind.includes(keyOf(each)))) continue;
      if (await this.#helps(rest, [finding])) cures = rest;
    }
    return cures;
  }

  /** Some suspects whose cures together remove the symptoms. */
  async #search(symptoms: readonly Finding[], isFirstRound = true): Promise<Cause[] | undefined> {
    const suspects = onePerCure([...this.#likely, ...this.#others], namesIn(symptoms));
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
    const run = {
      world: play.fork.world,
      observer: play.fork.observer,
      faults: this.#result.faults,
      pending: play.fork.pending,
    };
    for (const symptom of play.symptoms) this.#likely.push(...(await suspectsOf(symptom, run)));
    return this.#search(symptoms, false);
  }

  async #helps(cures: readonly Cause[], symptoms: readonly Finding[]): Promise<boolean> {
    const cured = cures.length > 0 && (await afterCures(this.#baseline, cures));
    if (!cured) return false;
    for (const cause of cures) this.#tried.add(cureKey(cause));

    const keys = symptoms.map(symptomKey);
    if (symptoms.every(isWeakness)) return isImprovement(weaknessKeys(this.#baseline), weaknessKeys(cured), keys);

    const play = this.#plays.get(cured) ?? (await playScenario(cured, this.#result));
    this.#plays.set(cured, play);
    // While the cluster is still reacting, the cure may only have postponed the symptom.
    if (play.fork.pending) return false;
    // A client that can no longer write has no writes to lose.
    if (symptoms.some(isOfClient) && clientObstacles(cured) > clientObstacles(this.#baseline)) return false;
    return !play.skip && isImprovement(this.#findings.map(symptomKey), play.symptoms.map(symptomKey), keys);
  }

  /** One explanation for each root cause. The commands that clear the aftermath are added to each one's cure. */
  async #proved(cures: readonly Cause[], symptom: string): Promise<Explanation[]> {
    const removes = await removedBy((await afterCures(this.#baseline, cures)) as Baseline, this.#baseline);
    const roots = rootsOf(cures);
    const cleanup = cures.filter((each) => !roots.includes(each)).flatMap(commandsOf);
    const { id: scenario, title } = this.#result;
    const proof = {
      scenario,
      title,
      isReplay: !this.#findings.every(isWeakness),
      isJoint: roots.length > 1,
      removes,
      commands: cures.flatMap(commandsOf),
    };

    const causes: Explanation[] = [];
    for (const cause of roots) {
      // Of joint causes, each one's own effect is what remains of the symptom when only the others are cured.
      const othersCured = proof.isJoint && (await afterCures(this.#baseline, cures.toSpliced(cures.indexOf(cause), 1)));
      const remaining =
        othersCured && this.#plays.get(othersCured)?.symptoms.find((each) => symptomKey(each) === symptom);
      // A broken rule is worded by the review, and has no symptom text.
      const effect = remaining && remaining.kind !== 'rule' ? symptomText(remaining) : undefined;
      causes.push({ key: keyOf(cause), ...cause, commands: [...commandsOf(cause), ...cleanup], proof, effect });
    }
    return causes;
  }

  /** The likely suspects that no experiment has cleared. Their cures are unproved, and so are left out. */
  async #unrefuted(finding: Finding): Promise<Explanation[]> {
    const attempts: CureAttempt[] = [];
    for (const [suspect] of Map.groupBy(this.#likely, keyOf).values())
      attempts.push(await this.#attemptOf(suspect, finding));

    return remainingSuspects(attempts).map((cause) => ({
      key: keyOf(cause),
      ...cause,
      fix: undefined,
      commands: undefined,
    }));
  }

  /** Plays no scenario, but reads those of `#search`. A cure that failed together with others counts as failed. */
  async #attemptOf(suspect: Cause, finding: Finding): Promise<CureAttempt> {
    const before = weaknessKeys(this.#baseline);
    const cured = commandsOf(suspect).length > 0 ? await afterCures(this.#baseline, [suspect]) : null;
    const play = cured && this.#plays.get(cured);
    const isGone = play && !play.symptoms.map(symptomKey).includes(symptomKey(finding));
    const outcome = play?.skip ? 'skipped' : isGone ? 'gone' : 'remains';

    return {
      suspect,
      isFinding: keyOf(suspect) === symptomKey(finding),
      isOld: before.includes(keyOf(suspect)),
      isComplete: cured !== null && weaknessKeys(cured).every((key) => before.includes(key)),
      symptom: this.#tried.has(cureKey(suspect)) ? outcome : 'untried',
    };
  }
}
