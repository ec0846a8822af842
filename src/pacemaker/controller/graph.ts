/** Indexed lookups in a transition graph, which may have thousands of actions. */
import { original } from '../../kernel/plain';
import type { ActiveAction, ActiveSynapse, ActiveTransition } from '../../world/pacemaker';

/** Maps each action id to its position in the graph, and to the synapses that have it as an input. */
interface GraphIndex {
  readonly places: ReadonlyMap<number, readonly [synapse: number, action: number]>;
  readonly waiting: ReadonlyMap<number, readonly number[]>;
}

/** Graph indexes, keyed by the first synapse's input array, whose identity is stable throughout a transition. */
const indexes = new WeakMap<readonly number[], GraphIndex>();

/**
 * The synapses as they were before the current event. Their actions and inputs are accurate, but their states may be
 * stale.
 */
export function synapsesBefore({ synapses }: ActiveTransition): readonly ActiveSynapse[] {
  return original(synapses);
}

function indexOf(transition: ActiveTransition): GraphIndex {
  const synapses = synapsesBefore(transition);
  const key = synapses[0]?.inputs ?? [];
  const known = indexes.get(key);
  if (known) return known;
  const places = new Map<number, readonly [number, number]>();
  const waiting = new Map<number, number[]>();
  for (const [at, { actions, inputs }] of synapses.entries()) {
    for (const [number, action] of actions.entries()) places.set(action.id, [at, number]);
    for (const input of inputs) {
      const found = waiting.get(input);
      if (found) found.push(at);
      else waiting.set(input, [at]);
    }
  }
  const index = { places, waiting };
  indexes.set(key, index);
  return index;
}

/** The index of the synapse that contains an action. */
export function synapseOf(transition: ActiveTransition, action: number): number | undefined {
  return indexOf(transition).places.get(action)?.[0];
}

/** Finds an action by id, in the state that it had before the current event. */
export function findAction(transition: ActiveTransition, id: number): ActiveAction | undefined {
  const place = indexOf(transition).places.get(id);
  return place && synapsesBefore(transition)[place[0]]?.actions[place[1]];
}

/** The indexes of the synapses that have any of these actions as an input, in ascending order. */
export function dependentsOf(transition: ActiveTransition, actions: Iterable<number>): number[] {
  const { waiting } = indexOf(transition);
  const found = new Set<number>();
  for (const action of actions) for (const at of waiting.get(action) ?? []) found.add(at);
  return [...found].sort((a, b) => a - b);
}
