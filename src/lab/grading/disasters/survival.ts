/** What is told of a disaster whose trials were all survived. */

import { joined, type Translated } from '../../../text/translated';
import type { Comparison } from '../failure';
import { MESSAGES, OUTCOMES } from './messages';
import type { Run } from './play';
import { worseOf } from './shop-copy';
import type { OpenShop } from './targets';

export interface Survived extends Run {
  readonly title: Translated;
  /** As it was before the trial. */
  readonly shop: OpenShop;
}

/** Waiting for a person is worse than any outage that ends without one. */
function worseRun(one: Survived, other: Survived): Survived {
  if (one.rescues.length !== other.rescues.length) return one.rescues.length > 0 ? one : other;
  return worseOf(one.outage, other.outage) === one.outage ? one : other;
}

function waitOf({ outage: { ms, neededRepair }, rescues: [rescue] }: Run) {
  // The test's administrator is there at once, so the seconds would say nothing.
  if (rescue) return { outcome: OUTCOMES.rescued, told: MESSAGES.rescued(rescue.machine, rescue.command) };

  const seconds = Math.round(ms / 1000);
  if (neededRepair)
    return { outcome: OUTCOMES.backAfterPower(seconds), told: MESSAGES.waitedForPower(seconds), outageMs: ms };

  const told = MESSAGES.waited(seconds);
  return ms > 0 ? { outcome: OUTCOMES.back(seconds), told, outageMs: ms } : { outcome: OUTCOMES.noOutage, told };
}

/** What is left for an administrator to do. */
export function choresAfter(runs: readonly Run[]): Translated[] {
  const absentees = runs.flatMap((run) => run.absentees);

  return (['demotion', 'rebuild', 'start'] as const).flatMap((chore) => {
    const machines = new Set(absentees.flatMap(({ machine, needs }) => (needs === chore ? machine : [])));
    return machines.size > 0 ? MESSAGES.chores[chore]([...machines].sort()) : [];
  });
}

/** `limits` say what the trials don't show. */
export function survival(runs: readonly Survived[], limits: readonly Translated[]): Comparison {
  const worst = runs.reduce(worseRun);
  const { told, outcome, outageMs } = waitOf(worst);
  const chores = choresAfter(runs);
  const isChoreUntold = chores.length > 0 && worst.rescues.length === 0;

  return {
    isWorse: false,
    detail: joined(MESSAGES.kept(runs.length), told, ...chores, ...limits),
    tried: runs.map(({ title }) => title),
    scenario: worst.title,
    summary: { outcome: isChoreUntold ? OUTCOMES.withChores(outcome) : outcome, outageMs },
    moments: worst.moments,
  };
}
