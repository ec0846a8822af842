import { placeOrders, reportOf } from '../../../analysis/shop/customers';
import { forkOf } from '../../../analysis/stress/baseline';
import { faultsToKeepDead, nextBoot } from '../../../analysis/stress/dead-machines';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { entryOf } from '../../../kernel/records';
import type { Pause } from '../../../kernel/runtime';
import { powerOff } from '../../../machine/power';
import type { Sandbox } from '../../../simulation/scripts/sandbox';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { keepMoment } from '../moments';
import { restorePrograms } from '../packaged-programs';

/** Outages are told in seconds. */
const LOOK_MS = 1_000;
const LOOKS_PER_STEP = 5;
/** An order costs far more than a look, so an open shop in which nothing happens gets fewer. */
const QUIET_ROUND_MS = 15_000;

/** A server that opens or closes its port leaves no history. */
const hasNews = (before: World, world: World): boolean =>
  world.history !== before.history ||
  Object.values(world.machines).some(({ name, network }) => network !== entryOf(before.machines, name)?.network);

/** A copy of the student's machines, whose customers order while time passes. */
export class ShopCopy {
  readonly start: World;
  readonly sandbox: Sandbox;
  /** Machines that stay off, even if fencing switches them on. Their return would hide that no other can take over. */
  readonly dead = new Set<string>();
  /** The longest wait that has ended. */
  #longestWaitMs: Millis = 0;
  /** Waiting counts only from this time on. */
  #countsFrom: Millis = 0;
  #openSince: Millis;
  #lastRound: World;
  readonly #moments: [World, ...World[]];
  readonly #pause: Pause | undefined;

  /** `start` has its customers already. `pause` may throw to cancel the test. */
  constructor(start: World, pause?: Pause) {
    this.start = start;
    this.sandbox = forkOf(start);
    this.sandbox.runtime.onLeave = (world) => this.#record(world);
    this.#pause = pause;
    this.#moments = [start];
    this.#openSince = start.now;
    this.#lastRound = start;
  }

  get world(): World {
    return this.sandbox.world;
  }

  /** The worlds that a replay shows. */
  get moments(): [World, ...World[]] {
    return [...this.#moments, this.world];
  }

  get isOpen(): boolean {
    return this.world.shop?.waitingSince === null;
  }

  /** How long the shop has taken every order. */
  get openForMs(): Millis {
    return this.isOpen ? this.world.now - this.#openSince : 0;
  }

  /** Includes a wait that hasn't ended. */
  get longestWaitMs(): Millis {
    return Math.max(this.#longestWaitMs, this.#waitedMs);
  }

  get #waitedMs(): Millis {
    const { now } = this.world;
    return now - Math.max(reportOf(this.world).waitingSince ?? now, Math.min(this.#countsFrom, now));
  }

  #record(world: World): void {
    if (world.shop !== this.#moments.at(-1)?.shop) this.#moments.push(world);
    else keepMoment(this.#moments, world);
  }

  /** While the shop is excused, it may be closed for any time. */
  setExcused(isExcused: boolean): void {
    this.#countsFrom = isExcused ? Number.POSITIVE_INFINITY : Math.min(this.#countsFrom, this.world.now);
  }

  change<Result>(change: (world: World) => Result): Result {
    return this.sandbox.runtime.transact(change);
  }

  /** False if one of them isn't possible. */
  inject(...faults: Fault[]): boolean {
    return this.change((world) => faults.every((fault) => injectFault(world, fault) === null));
  }

  /** Cuts a machine's power for good, but not that of its BMC. */
  kill(machine: string): void {
    this.dead.add(machine);
    this.change((world) => powerOff(world, machine));
  }

  /** Types an administrator's command. The customers don't order meanwhile. */
  async type(machine: string, command: string): Promise<void> {
    restorePrograms(this.sandbox, command);
    await this.sandbox.type({ machine, command });
  }

  order(): void {
    const { isOpen } = this;
    const waitedMs = this.#waitedMs;
    placeOrders(this.sandbox.runtime);
    this.#lastRound = this.world;
    if (isOpen || !this.isOpen) return;

    this.#longestWaitMs = Math.max(this.#longestWaitMs, waitedMs);
    this.#openSince = this.world.now;
  }

  /** Lets a few seconds pass. */
  async advance(looks = LOOKS_PER_STEP): Promise<World> {
    for (let look = 0; look < looks; look++) {
      await this.runUntil(this.world.now + LOOK_MS);

      const isQuiet = this.isOpen && !hasNews(this.#lastRound, this.world);
      if (!isQuiet || this.world.now - this.#lastRound.now >= QUIET_ROUND_MS) this.order();
    }

    await this.#pause?.();
    return this.world;
  }

  /** Lets time pass without customers. A step must be no longer than a dead machine's firmware takes. */
  async runUntil(time: Millis): Promise<void> {
    const { runtime } = this.sandbox;
    const boot = nextBoot(this.world, [...this.dead]);
    if (boot <= time) {
      await runtime.run(boot - 1);
      this.#keepDead(time);
    }

    await runtime.run(time);
    this.#keepDead(time);
  }

  #keepDead(until: Millis): void {
    for (const fault of faultsToKeepDead(this.world, [...this.dead], until)) {
      // As a fault, `off` would also pull the cords that feed the BMC.
      if (fault.kind === 'power' && fault.action === 'off') this.kill(fault.machine);
      else this.inject(fault);
    }
  }
}
