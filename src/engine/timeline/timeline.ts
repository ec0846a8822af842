import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { SimulationPort } from '../ports';
import type { Courses } from '../protocol';
import { InputLog, type Moment, type Origin } from '../replay/input-log';
import type { BranchName, PastView } from '../views/view';
import { TimelineBranch } from './branch';
import type { Checkpoint } from './checkpoints';

/** A future that somebody left by going back and on another way. */
export interface Future {
  readonly branch: TimelineBranch;
  /** How it was when it was left. */
  readonly world: World;
  readonly moment: Moment;
  /** When the two courses parted. */
  readonly parted: Millis;
}

/** The course that the present world has come, and the one that was left last. */
export class Timeline {
  log!: InputLog;
  branch = new TimelineBranch();
  other: Future | null = null;
  /** A moment that is looked at instead of the present, which stands still meanwhile. */
  shown: { readonly world: World; readonly branch: BranchName } | null = null;
  /** Counts the courses: another number, another timeline. */
  course = 0;
  /** Where kept worlds stand in the logs, and the courses of those that belong to another one. */
  readonly #moments = new WeakMap<World, Moment>();
  readonly #branches = new WeakMap<World, TimelineBranch>();

  /** Another simulation is the present one. */
  begin(simulation: SimulationPort, origin: Origin, branch: TimelineBranch | null): void {
    this.log = new InputLog(simulation, origin);
    if (!branch) this.other = null;
    this.branch = branch ?? new TimelineBranch();
    this.course++;
    this.shown = null;
    this.branch.follow(simulation.runtime);
  }

  get past(): PastView | null {
    return this.shown && { branch: this.shown.branch, time: this.shown.world.now };
  }

  /** What happened in the course of the present world, and in the one beside it. */
  courses(present: World): Courses {
    const { branch, other } = this;
    return {
      present: { start: Math.min(branch.start, present.now), end: present.now, history: branch.historyUntil(present) },
      other: other && {
        start: other.parted,
        end: other.world.now,
        history: other.branch.historyUntil(other.world),
      },
    };
  }

  /** The present is left by going back to `to`: both futures stay in sight. */
  keepOther(left: Omit<Future, 'parted'> | null, to: World): void {
    const kept = left ?? this.other;
    const parted = left || !this.other ? to.now : Math.min(this.other.parted, to.now);
    this.other = kept && { ...kept, parted };
    this.course++;
  }

  /** A present world that is about to be left for another course. */
  leave(world: World): Moment {
    this.#branches.set(world, this.branch);
    return this.log.moment;
  }

  /** What happened before a world that one goes back to. */
  before({ world }: Pick<Checkpoint, 'world'>): { readonly branch: TimelineBranch; readonly jumped: boolean } {
    const own = this.#branches.get(world);
    return { branch: own ?? this.branch.until(world), jumped: own !== undefined };
  }

  /** The place of a moment of a branch in the logs. */
  momentOf(world: World, end: Moment): Moment {
    return this.#moments.get(world) ?? momentAt(end, world.now);
  }

  /** Moments on the way to a world that are known from an earlier visit. */
  recall(checkpoints: readonly Checkpoint[], present: World): void {
    const own = checkpoints.filter(({ world }) => isBefore(world, present));
    for (const { world, moment } of own) if (moment) this.#moments.set(world, moment);
    this.branch.putBefore(own.map(({ world }) => world));
  }
}

/** Whether one world led to another: what had happened then is part of what has happened now. */
function isBefore(world: World, later: World): boolean {
  const last = world.history.at(-1);
  if (!last) return true;
  const same = later.history.find(({ id }) => id === last.id);
  return same !== undefined && same.time === last.time && same.kind === last.kind;
}

/** When all that belongs to a time had happened, on the way to a moment. */
function momentAt(end: Moment, time: number): Moment {
  const { origin, entries } = end.branch;
  if ('from' in origin && time < origin.from.time) return momentAt(origin.from, time);
  let count = end.entries;
  while (count > 0 && (entries[count - 1]?.time ?? 0) > time) count--;
  return { branch: end.branch, entries: count, time };
}
