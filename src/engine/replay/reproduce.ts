import { entryOf } from '../../kernel/records';
import type { Verdict } from '../../lab/grading/goals';
import type { World } from '../../world/world';
import type { ReplayDifference } from '../protocol';
import type { Moment } from './input-log';
import { type RecordedOutcome, shortfall } from './outcome';
import { PATIENCE_MS, type Pacing } from './pacing';
import type { ReplayObserver } from './player';
import { type ReplayOptions, replay } from './replay';
import { readWorld } from './stored-input';

export interface ReproduceOptions<Observer> extends Pick<ReplayOptions, 'stage' | 'latchAll'> {
  /** Compares with the recorded fingerprint. A match only spares further attempts; it proves nothing. */
  readonly isRecordedWorld: (closed: World) => boolean;
  /** Links from before 0.2.0 have none; then the attempt that meets the most goals is taken. */
  readonly recorded?: RecordedOutcome;
  /** Lets the cluster run on after the last action while a recorded goal is missing. */
  readonly settle?: boolean;
  /** Makes the observer of one attempt. */
  readonly observe: (start: World) => Observer;
  /** Watches all attempts. */
  readonly watchdog?: ReplayObserver;
}

export interface Reproduction<Observer> {
  readonly observer: Observer;
  readonly world: World;
  /** The same world with its terminals closed. */
  readonly closed: World;
  /** A log that leads to `world` in this release. */
  readonly moment: Moment;
  readonly verdicts: readonly Verdict[];
  /** Goals that earn less than was recorded. */
  readonly missing: readonly string[];
  /** It ends in the very world that was recorded. */
  readonly isExact: boolean;
  /** No action was delivered before its terminal, machine or goal was ready. */
  readonly isInStep: boolean;
}

const ATTEMPTS: readonly Pacing[] = ['recorded', 'paced', 'patient'];
const SETTLE_STEP_MS = 5_000;

/**
 * Replays a log that any release may have written, with more patience each time, until the recorded goals are met. Returns the
 * closest attempt. Each one is a real run of the input from the start, so trying several earns nothing that the input does not.
 * Throws ReplayError.
 */
export async function reproduce<Observer extends ReplayObserver>(
  to: Moment,
  options: ReproduceOptions<Observer>,
): Promise<Reproduction<Observer>> {
  const start = await startOf(to, options);
  const stage = { ...options.stage, start: async () => start };
  const attempts: Reproduction<Observer>[] = [];
  for (const pacing of ATTEMPTS) {
    const made = await attempt(to, pacing, options.observe(start), { ...options, stage });
    if (made.isExact || (made.missing.length === 0 && (made.isInStep || pacing !== 'recorded'))) return made;
    attempts.push(made);
  }
  const distance = ({ missing, isInStep }: Reproduction<Observer>) => 2 * missing.length + (isInStep ? 0 : 1);
  return attempts.reduce((best, made) => (distance(made) < distance(best) ? made : best));
}

/** What to tell the user about a link whose replay is not exact. */
export function differenceOf(
  { isExact, verdicts }: Reproduction<unknown>,
  release: string,
  recorded?: RecordedOutcome,
): { readonly difference?: ReplayDifference } {
  if (isExact) return {};
  const goals = verdicts.flatMap(({ goal, verdict }) => {
    const before = entryOf(recorded?.verdicts, goal);
    return before !== undefined && (before === 'met') !== (verdict === 'met') ? [goal] : [];
  });
  return { difference: { release, goals } };
}

async function startOf({ branch }: Moment, options: Pick<ReplayOptions, 'stage'>): Promise<World> {
  const { origin } = branch;
  if ('from' in origin) return startOf(origin.from, options);
  return 'start' in origin ? options.stage.start(origin.start) : readWorld(origin.world, branch);
}

async function attempt<Observer extends ReplayObserver>(
  to: Moment,
  pacing: Pacing,
  observer: Observer,
  { stage, latchAll, recorded, settle, isRecordedWorld, watchdog = {} }: ReproduceOptions<Observer>,
): Promise<Reproduction<Observer>> {
  const { player, players, lab } = await replay(to, { stage, pacing, latchAll, observers: [observer, watchdog] });
  const judge = async () => {
    const { simulation, log } = player;
    const { world } = simulation.runtime;
    const moment = players.some(({ clock }) => clock.hasMovedDeadline) ? to : log.moment;
    const verdicts = (await lab?.grade(world)) ?? [];
    const missing = recorded
      ? shortfall(recorded, verdicts)
      : verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? [] : [goal]));
    return { world, closed: simulation.closed(), moment, verdicts, missing };
  };
  let best = await judge();
  const isExact = pacing === 'recorded' && isRecordedWorld(best.closed);
  for (
    let waited = 0;
    settle && !isExact && best.missing.length > 0 && waited < PATIENCE_MS;
    waited += SETTLE_STEP_MS
  ) {
    await player.clock.wait(SETTLE_STEP_MS);
    await player.latch();
    const later = await judge();
    if (later.missing.length < best.missing.length) best = later;
  }
  return { ...best, observer, isExact, isInStep: players.every(({ isInStep }) => isInStep) };
}
