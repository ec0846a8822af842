/** Turns what the real crm_simulate was seen to do with an ordering constraint into implications for the solver. */

import { entryOf } from '../../../kernel/records';
import type { Ordering, Step } from '../model/constraints';
import type { Implication } from './action';
import probed from './ordering-effects.probed.json';

/** What tools/probes/orderings.py looks for in a transition graph. */
type Effect =
  /** If the first action runs, so does the next, although it was not due. */
  | 'repeats next'
  /** If the first action cannot run, the next is dropped from the graph. */
  | 'cancels next'
  /** If the first action cannot run, the next stays in the graph and waits for ever. */
  | 'stalls next'
  /** If the first action cannot run, a resource that is already started or promoted is stopped or demoted. */
  | 'undoes next'
  /** If the next action runs, the first resource stops and starts instead of migrating. */
  | 'prevents migration';

/** The effects that each implication brings about. The first one that fits accounts for them. */
const EXPLANATIONS: readonly (readonly [Implication, ...Effect[]])[] = [
  ['triggers', 'repeats next'],
  ['gates', 'cancels next', 'undoes next'],
  ['defers', 'cancels next'],
  ['yields', 'prevents migration'],
  ['insists', 'stalls next'],
];

function explain(effects: readonly string[]): Implication[] {
  const unexplained = new Set(effects);
  const implications: Implication[] = [];
  for (const [implication, ...explained] of EXPLANATIONS) {
    if (!explained.every((effect) => unexplained.has(effect))) continue;
    implications.push(implication);
    for (const effect of explained) unexplained.delete(effect);
  }
  return implications;
}

const ROWS = Object.fromEntries(Object.entries(probed).map(([row, effects]) => [row, explain(effects)]));

/** The implications that a constraint has for two of its actions. An action that was not probed counts as a start. */
export function observedImplications({ kind, direction }: Ordering, first: Step, next: Step): readonly Implication[] {
  const action = Object.hasOwn(ROWS, `${kind} ${direction} ${first.task}`) ? first.task : 'start';
  const row = `${kind} ${direction} ${action}`;
  const withRestartType = (side: string, { resource }: Step) =>
    resource.meta.get('restart-type') === 'restart' ? entryOf(ROWS, `${row}, restart-type on ${side}`) : undefined;
  return withRestartType('first', first) ?? withRestartType('next', next) ?? entryOf(ROWS, row) ?? [];
}
