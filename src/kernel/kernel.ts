import type { PendingEvent } from '../world/event';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { produce, shallowCopy } from './draft';
import { closeQueue, type EventHandlers, takeEvent } from './events';
import { changeWithPatternNotices } from './pattern-notices';

/** Called after every change of the world. */
export type WorldListener = (world: World) => void;

/** Sees a change before it takes effect, and prevents it by throwing. */
export type ChangeCheck = (before: World, after: World) => void;

/** An exception in an event handler. Always an internal error, never a simulated tool's. */
export class HandlerError extends Error {
  constructor(
    readonly event: PendingEvent,
    cause: unknown,
  ) {
    super(`handler of ${event.type} failed at ${event.time} ms: ${cause instanceof Error ? cause.message : cause}`, {
      cause,
    });
    this.name = 'HandlerError';
  }
}

/**
 * A rule that runs after every change, whatever made it. For state that many layers write and few need to observe. Like
 * handlers, reactions carry over to forks and replays.
 */
export interface Reaction {
  /** Whether the observed state has changed. Called after every change, so it should only compare references. */
  concerns(before: World, after: World): boolean;
  /** Updates the changed world's draft, usually by scheduling an immediate event. */
  react(world: World, before: World): void;
}

/**
 * Holds the current world and is the only thing that replaces it.
 *
 * Use it alone where only events have to run; commands need a `Runtime`. Since no world is changed in place, a second
 * kernel on the same world is a fork.
 */
export class Kernel {
  #world: World;
  readonly #handlers: EventHandlers;
  readonly #reactions: readonly Reaction[];
  readonly #listeners = new Set<WorldListener>();

  constructor(world: World, handlers: EventHandlers, reactions: readonly Reaction[] = []) {
    this.#world = world;
    this.#handlers = handlers;
    this.#reactions = reactions;
  }

  get world(): World {
    return this.#world;
  }

  /**
   * Changes the world by mutating a draft. Atomic: an exception leaves the world unchanged. `cause` is the id of the
   * history entry that led to the change.
   */
  transact<R>(change: (draft: World) => R, cause: number | null = null, check?: ChangeCheck): R {
    let result!: R;
    const run = (draft: World) => {
      draft.cause = cause;
      result = change(draft);
    };
    this.#commit(run, check);
    return result;
  }

  /** Time of the next event, or undefined when none is pending. */
  get nextEventTime(): Millis | undefined {
    return this.#world.queue[0]?.time;
  }

  /** Takes the next event off the queue, moves time to it and handles it. Returns it, or undefined if there is none. */
  step(): PendingEvent | undefined {
    const event = this.#world.queue[0];
    if (!event) return undefined;
    // The payload is read from the previous world, not from the draft.
    const handler = this.#handlers[event.type as keyof EventHandlers] as
      | ((world: World, payload: unknown, event: PendingEvent) => void)
      | undefined;
    if (!handler) throw new HandlerError(event, new Error('no handler is registered for it'));
    try {
      this.#commit((draft) => {
        takeEvent(draft);
        draft.now = event.time;
        draft.cause = event.cause;
        handler(draft, event.payload, event);
      });
    } catch (error) {
      throw new HandlerError(event, error);
    }
    return event;
  }

  /** Moves time forward to `time`, which must not be later than the next event. */
  advance(time: Millis): void {
    const next = this.nextEventTime;
    if (time < this.#world.now || (next !== undefined && next < time)) {
      throw new RangeError(`can't move time from ${this.#world.now} to ${time}: next event is at ${next}`);
    }
    if (time > this.#world.now) this.#replace(withTime(this.#world, time));
  }

  /** Replaces the world, for undo, revert or load. */
  restore(world: World): void {
    this.#replace(world);
  }

  /** An independent kernel with the same rules. Cheap, because worlds are immutable. */
  fork(world: World = this.#world): Kernel {
    return new Kernel(world, this.#handlers, this.#reactions);
  }

  /** Calls `listener` after each change, until the returned function is called. */
  subscribe(listener: WorldListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #commit(recipe: (draft: World) => void, check?: ChangeCheck): void {
    const before = this.#world;
    this.#change(recipe, check);
    const after = this.#world;
    for (const reaction of this.#reactions) {
      if (reaction.concerns(before, after)) this.#change((draft) => reaction.react(draft, before));
    }
  }

  #change(change: (draft: World) => void, check?: ChangeCheck): void {
    closeQueue();
    const world = produce(this.#world, (draft) => changeWithPatternNotices(draft, change));
    closeQueue();
    check?.(this.#world, world);
    this.#replace(world);
  }

  #replace(world: World): void {
    this.#world = world;
    if (this.#listeners.size > 0) for (const listener of this.#listeners) listener(world);
  }
}

/** A spread would give the world a hidden class of its own, and so slow down all code that reads worlds. */
function withTime(world: World, now: Millis): World {
  const copy = shallowCopy(world);
  copy.now = now;
  return copy;
}
