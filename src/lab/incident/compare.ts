/** Compares the decisions that the real scheduler logged with those of the steps. */

import { groupBy } from './group';
import type { LoggedTransition } from './logs/facts';
import type { Step } from './step';

/** How long after its execution date the scheduler may log an input. */
const LOGGING_MS = 120_000;

export interface Comparison {
  /** Transitions with actions whose inputs are not among the files. */
  readonly missing: LoggedTransition[];
  /** Transitions with the actions that their steps lack, as after the change of a password that the report has blanked. */
  readonly differing: LoggedTransition[];
}

export function compareWithLogs(transitions: readonly LoggedTransition[], steps: readonly Step[]): Comparison {
  const byName = groupBy(steps, ({ name }) => name);
  const found = new Map<string, Step>();
  const comparison: Comparison = { missing: [], differing: [] };
  for (const transition of transitions) {
    const { input, witness, time } = transition;
    // Sequence numbers wrap and each node has its own, so the time has to fit too.
    const distance = (each: Step) => Math.abs(time - each.time);
    const [near] = (byName.get(input) ?? [])
      .filter((each) => distance(each) < LOGGING_MS)
      .sort((a, b) => distance(a) - distance(b));
    // An input that has not changed is logged again under its old name.
    const step = near ?? found.get(`${witness} ${input}`);
    if (step) found.set(`${witness} ${input}`, step);
    const decided = new Set(step?.decisions.flatMap(({ resources }) => resources));
    const actions = transition.actions.filter(({ resource }) => !decided.has(resource));
    if (actions.length > 0) comparison[step ? 'differing' : 'missing'].push({ ...transition, actions });
  }
  return comparison;
}
