/** Finding one's way in a transition's graph, which may have thousands of actions. */
import { original } from '../../kernel/plain';
import type { ActiveAction, ActiveSynapse, ActiveTransition } from '../../world/pacemaker';

/** Where each action stands, as places in the list of synapses and in the synapse; and which synapses wait for it. */
interface GraphIndex {
  readonly places: ReadonlyMap<number, readonly [synapse: number, action: number]>;
  readonly waiting: ReadonlyMap<number, readonly number[]>;
}

/** Kept by the first synapse's list of inputs, which stays the same value as long as the transition runs. */
const indexes = new WeakMap<readonly number[], GraphIndex>();

/** The synapses as the present event found them. Their actions and inputs never change, their states do. */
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

/** Place of the synapse that an action is part of. */
export function synapseOf(transition: ActiveTransition, action: number): number | undefined {
  return indexOf(transition).places.get(action)?.[0];
}

/** An action as the present event found it. */
export function findAction(transition: ActiveTransition, id: number): ActiveAction | undefined {
  const place = indexOf(transition).places.get(id);
  return place && synapsesBefore(transition)[place[0]]?.actions[place[1]];
}

/** Places of the synapses that wait for any of these actions, in their order. */
export function dependentsOf(transition: ActiveTransition, actions: Iterable<number>): number[] {
  const { waiting } = indexOf(transition);
  const found = new Set<number>();
  for (const action of actions) for (const at of waiting.get(action) ?? []) found.add(at);
  return [...found].sort((a, b) => a - b);
}
