/** Plays a trial's actions on a copy of a cluster, as the grader will, and keeps what happened. */
import { isIdle } from '../../analysis/facts/clusters';
import { outagesSince } from '../../analysis/judge/downtime';
import { type Observation, observe } from '../../analysis/judge/observe';
import type { ActionFile } from '../../lab/format/schema';
import { performAction } from '../../lab/grading/actions';
import { withMachines } from '../../lab/grading/machine-references';
import { keepMoment } from '../../lab/grading/moments';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { stateOf, type WatchedService } from './services';

/** Seconds after the last action. The first is long enough for a fenced node to boot and strike back. */
const WATCHED_S = 120;
export const WATCHED_MAX_S = 300;

export class Run {
  readonly #sandbox: Sandbox;
  readonly #moments: [World, ...World[]];
  #seen: Observation;
  #observed = 1;
  #actionsEnd: Millis = 0;

  private constructor(world: World) {
    this.#sandbox = new Sandbox(world);
    this.#moments = [this.#sandbox.world];
    this.#seen = observe(this.#sandbox.world);
    this.#sandbox.runtime.onLeave = (moment) => keepMoment(this.#moments, moment);
  }

  /** Null if the actions are impossible in this world, or the cluster never stops working. */
  static async of(world: World, actions: readonly ActionFile[], seconds = WATCHED_S): Promise<Run | null> {
    const run = new Run(world);
    try {
      for (const action of withMachines(actions, world)) await performAction(run.#sandbox, action);
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return null;
    }

    run.#actionsEnd = run.end.now;
    return (await run.goOnUntil(seconds)) ? run : null;
  }

  /** False if that exceeds the work that a trial may take. */
  async goOnUntil(seconds: number): Promise<boolean> {
    try {
      await this.#sandbox.runtime.run(this.#actionsEnd + seconds * 1000);
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return false;
    }

    this.#moments.push(this.end);
    for (const moment of this.#moments.slice(this.#observed)) this.#seen = observe(moment, this.#seen);
    this.#observed = this.#moments.length;
    return true;
  }

  get moments(): readonly [World, ...World[]] {
    return this.#moments;
  }

  get end(): World {
    return this.#sandbox.world;
  }

  get seconds(): number {
    return Math.round((this.end.now - this.#actionsEnd) / 1000);
  }

  get isBusy(): boolean {
    return !isIdle(this.end);
  }

  holderOf(service: WatchedService): string | undefined {
    return stateOf(service, this.#seen)?.holders[0];
  }

  #outagesOf(service: WatchedService) {
    const state = stateOf(service, this.#seen);
    if (!state?.isUp) return null;

    return outagesSince([{ ...state, isDisabled: false }], this.#moments[0].now, this.end.now);
  }

  /** The seconds after the last action from which the service works to the end. Null if it is down then. */
  backAfter(service: WatchedService): number | null {
    const outages = this.#outagesOf(service);
    return outages && Math.max(0, ((outages.at(-1)?.to ?? 0) - this.#actionsEnd) / 1000);
  }

  /** Its longest outage in seconds. Null if it is down at the end. */
  outageOf(service: WatchedService): number | null {
    const outages = this.#outagesOf(service);
    return outages && Math.max(0, ...outages.map(({ from, to }) => (to - from) / 1000));
  }
}
