import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { SimulationPort } from '../ports';
import type { BranchHistories } from '../protocol';
import { beginningOf, InputLog, type Moment, type Origin } from '../replay/input-log';
import type { BranchName, PastView } from '../view';
import { TimelineBranch } from './branch';
import type { Checkpoint, Redone } from './checkpoints';

/** A branch that the user abandoned by going back in time. */
export interface AbandonedBranch {
  readonly branch: TimelineBranch;
  /** The last world of the branch. */
  readonly world: World;
  readonly moment: Moment;
  /** When it diverged from the current branch. */
  readonly divergedAt: Millis;
}

interface Destination {
  readonly branch: TimelineBranch;
  /** It isn't part of the current branch. */
  readonly jumped: boolean;
}

/** The branch that led to the current world, and the most recently abandoned one. */
export class Timeline {
  log!: InputLog;
  branch = new TimelineBranch();
  other: AbandonedBranch | null = null;
  /** The past moment being displayed, if any. The clock stands still meanwhile. */
  shown: { readonly world: World; readonly branch: BranchName } | null = null;
  /** Incremented whenever a branch is replaced, so that the page knows to reload the timeline. */
  revision = 0;
  /** Log positions of restored checkpoints, and the branches of worlds that were left by a fork or reset. */
  readonly #moments = new WeakMap<World, Moment>();
  readonly #branches = new WeakMap<World, TimelineBranch>();
  /** The branch that was left when each step was undone. */
  readonly #undone = new WeakMap<Checkpoint, TimelineBranch>();

  /** Starts recording a new simulation, on `branch` or on a new one. */
  begin(simulation: SimulationPort, origin: Origin, branch: TimelineBranch | null): void {
    this.log = new InputLog(simulation, origin);
    if (!branch) this.other = null;
    this.branch = branch ?? new TimelineBranch();
    this.revision++;
    this.shown = null;
    this.branch.follow(simulation.runtime);
  }

  get past(): PastView | null {
    return this.shown && { branch: this.shown.branch, time: this.shown.world.now };
  }

  /** The recorded worlds before the displayed one, newest first. */
  leadingTo(displayed: World): Iterable<World> {
    return ((this.shown?.branch === 'other' && this.other?.branch) || this.branch).leadingTo(displayed);
  }

  histories(present: World): BranchHistories {
    const { branch, other } = this;
    return {
      began: beginningOf(this.log.branch),
      watchedSince: Math.min(branch.unbrokenSince, present.now),
      present: { start: Math.min(branch.start, present.now), end: present.now, history: branch.historyUntil(present) },
      other: other && {
        start: other.divergedAt,
        end: other.world.now,
        history: other.branch.historyUntil(other.world),
      },
    };
  }

  /** Called after going back to `to`. Keeps `left` as the other branch or, if it is null, the existing one. */
  keepOther(left: Omit<AbandonedBranch, 'divergedAt'> | null, to: World): void {
    const kept = left ?? this.other;
    const divergedAt = left || !this.other ? to.now : Math.min(this.other.divergedAt, to.now);
    this.other = kept && { ...kept, divergedAt };
    this.revision++;
  }

  /** Remembers the branch of a world that is about to be replaced, so that undo can return to it. */
  leave(world: World): Moment {
    this.#branches.set(world, this.branch);
    return this.log.moment;
  }

  /** The branch to continue on after undoing a step. The current one is kept for a redo. */
  before(step: Checkpoint): Destination {
    const own = this.#branches.get(step.world);
    this.#undone.set(step, this.branch);
    return { branch: (own ?? this.branch).until(step.world), jumped: own !== undefined };
  }

  /** The branch to continue on after a redo. It is empty if the step was undone on an earlier visit. */
  after({ step, to }: Redone): Destination {
    const branch = this.#undone.get(step)?.until(to.world) ?? new TimelineBranch();
    return { branch, jumped: this.#branches.has(step.world) };
  }

  /** The log position of a world on the branch that ends at `end`. */
  momentOf(world: World, end: Moment): Moment {
    return this.#moments.get(world) ?? momentAt(end, world.now);
  }

  /** Adds the checkpoints from an earlier visit that led to `present`. */
  restoreCheckpoints(checkpoints: readonly Checkpoint[], present: World): void {
    const own = checkpoints.filter(({ world }) => isAncestor(world, present));
    for (const { world, moment } of own) if (moment) this.#moments.set(world, moment);
    this.branch.prepend(own.map(({ world }) => world));
  }
}

/** Whether `world` is an ancestor of `later`, judged by its last history entry. */
function isAncestor(world: World, later: World): boolean {
  const last = world.history.at(-1);
  if (!last) return true;
  const same = later.history.find(({ id }) => id === last.id);
  return same !== undefined && same.time === last.time && same.kind === last.kind;
}

/** The log position, on the path to `end`, at which everything up to `time` has happened. */
function momentAt(end: Moment, time: number): Moment {
  const { origin, entries } = end.branch;
  if ('from' in origin && time < origin.from.time) return momentAt(origin.from, time);
  let count = end.entries;
  while (count > 0 && (entries[count - 1]?.time ?? 0) > time) count--;
  return { branch: end.branch, entries: count, time };
}
