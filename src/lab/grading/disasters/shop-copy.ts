import { placeOrders } from '../../../analysis/shop/customers';
import { forkOf } from '../../../analysis/stress/baseline';
import { faultsToKeepDead, nextBoot } from '../../../analysis/stress/dead-machines';
import type { Fault } from '../../../faults/fault';
import { injectFault } from '../../../faults/inject';
import { newEntries } from '../../../faults/watchers/watcher';
import { entryOf } from '../../../kernel/records';
import type { Pause } from '../../../kernel/runtime';
import { powerOff } from '../../../machine/power';
import type { Sandbox } from '../../../simulation/scripts/sandbox';
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { keepMoment } from '../moments';
import { restorePrograms } from '../packaged-programs';

/** Outages are told in seconds. */
const LOOK_MS = 1_000;
const LOOKS_PER_STEP = 5;
/** An order costs far more than a look, so an open shop gets fewer, and fewer still while nothing happens. */
const BUSY_ROUND_MS = 5_000;
const QUIET_ROUND_MS = 15_000;

/** What a cluster says and plans. Its deeds have entries of their own. */
const DELIBERATION = /^(pacemaker|membership|token|unit\.start)/;

/** Whether customers may get another answer. A server that opens or closes its port leaves no history. */
function mayHaveClosed(before: World, world: World): boolean {
  const hasNewPorts = ({ name, network }: Machine) =>
    network.sockets !== entryOf(before.machines, name)?.network.sockets;

  return (
    Object.values(world.machines).some(hasNewPorts) ||
    newEntries(before, world).some(({ kind }) => !DELIBERATION.test(kind))
  );
}

export interface Command {
  readonly machine: string;
  readonly command: string;
}

export interface Outage {
  readonly ms: Millis;
  /** The shop was allowed to stay closed until the repair, and did. */
  readonly neededRepair: boolean;
}

/** Waiting for a repair is worse than any outage that ends by itself. Of equals, the first is returned. */
export function worseOf(one: Outage, other: Outage): Outage {
  if (one.neededRepair !== other.neededRepair) return one.neededRepair ? one : other;
  return other.ms > one.ms ? other : one;
}

/** A copy of the student's machines, whose customers order while time passes. */
export class ShopCopy {
  readonly start: World;
  readonly sandbox: Sandbox;
  /** Machines that stay off, even if fencing switches them on. Their return would hide that no other can take over. */
  readonly dead = new Set<string>();
  /** Frozen machines that join the dead once they are reset. */
  readonly doomed = new Set<string>();
  /** The administrator's commands that customers had to wait for. */
  readonly rescues: Command[] = [];
  /** Those that have ended. */
  readonly #waits: { readonly from: Millis; readonly to: Millis }[] = [];
  /** Waiting counts only from this time on. */
  #countsFrom: Millis = 0;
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
    return this.isOpen ? this.world.now - (this.#waits.at(-1)?.to ?? this.start.now) : 0;
  }

  /** The longest wait that counts against the promise, even if it hasn't ended. */
  get longestWaitMs(): Millis {
    const { now, shop } = this.world;
    const waits = [...this.#waits, { from: shop?.waitingSince ?? now, to: now }];

    return Math.max(0, ...waits.map(({ from, to }) => to - Math.max(from, this.#countsFrom)));
  }

  /** The longest wait that has ended, excused or not. One that only the repair could end is measured from there. */
  get outage(): Outage {
    const outages = this.#waits.map(({ from, to }) => {
      const neededRepair = from < this.#countsFrom && this.#countsFrom <= to;
      return { ms: to - (neededRepair ? this.#countsFrom : from), neededRepair };
    });

    return outages.reduce(worseOf, { ms: 0, neededRepair: false });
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
    if (!this.isOpen) this.rescues.push({ machine, command });

    restorePrograms(this.sandbox, command);
    await this.sandbox.type({ machine, command });
  }

  order(): void {
    const from = this.world.shop?.waitingSince ?? null;
    placeOrders(this.sandbox.runtime);
    this.#lastRound = this.world;

    if (from !== null && this.isOpen) this.#waits.push({ from, to: this.world.now });
  }

  get #isOrderDue(): boolean {
    const { world } = this;
    const last = this.#lastRound;
    if (!this.isOpen || mayHaveClosed(last, world)) return true;

    return world.now - last.now >= (world.history === last.history ? QUIET_ROUND_MS : BUSY_ROUND_MS);
  }

  /** Lets a second pass, and places an order. */
  async orderLater(): Promise<void> {
    await this.#runUntil(this.world.now + LOOK_MS);
    this.order();
  }

  /** Lets a few seconds pass. */
  async advance(): Promise<World> {
    for (let look = 0; look < LOOKS_PER_STEP; look++) {
      await this.#runUntil(this.world.now + LOOK_MS);
      if (this.#isOrderDue) this.order();
    }

    await this.#pause?.();
    return this.world;
  }

  /** Lets time pass without customers. A step must be no longer than a dead machine's firmware takes. */
  async #runUntil(time: Millis): Promise<void> {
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
    for (const name of this.doomed)
      if (entryOf(this.world.machines, name)?.power === 'booting' && this.doomed.delete(name)) this.dead.add(name);

    for (const fault of faultsToKeepDead(this.world, [...this.dead], until)) {
      // As a fault, `off` would also pull the cords that feed the BMC.
      if (fault.kind === 'power' && fault.action === 'off') this.kill(fault.machine);
      else this.inject(fault);
    }
  }
}
