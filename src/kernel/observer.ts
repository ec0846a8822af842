/** Lets a caller hear what shared helpers look at and do on its behalf. An agent's trace is made of this. */
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/** `finding` is what a check found. A change has none. */
export type Observer = (subject: string, finding?: string) => void;

const observers = new WeakMap<World | Machine, Observer>();

/** Use it as `observerOf(machine)?.(…)`, so that no text is built while nobody listens. */
export const observerOf = (place: World | Machine): Observer | undefined => observers.get(place);

/** For a view of a machine that only the observer's code is given. */
export function attachObserver(view: Machine, observer: Observer): void {
  observers.set(view, observer);
}

/** Observes synchronous work on a draft of the world. */
export function observing<Result>(world: World, observer: Observer, work: () => Result): Result {
  observers.set(world, observer);

  try {
    return work();
  } finally {
    observers.delete(world);
  }
}
