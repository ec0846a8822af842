import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { fakeWorld } from '../testing';
import type { StoredData, WorldStore } from './world-store';
import type { WriteLock } from './write-lock';

/** Lets every promise that can settle do so. */
export const settled = () => new Promise<void>((resolve) => setImmediate(resolve));

/** A world in which node1 has this host name, and that shares everything else with `world`. */
export function named(hostname: string, world: World = fakeWorld()): World {
  const { node1 } = world.machines;
  return { ...world, machines: { ...world.machines, ...(node1 && { node1: { ...node1, hostname } }) } };
}

export class TestClock implements WallClock {
  time = 0;
  now = () => this.time;
  yieldToEventLoop = settled;
  sleep = () => ({ done: settled(), wake: () => {} });
}

/** A store whose writes a test can watch, hold up and spoil. It keeps the values themselves, not copies. */
export class TestStore implements WorldStore {
  readonly values: Partial<StoredData> = {};
  /** Every write that was begun. */
  readonly writes: Partial<StoredData>[] = [];
  lastStrict: Partial<StoredData> | undefined;
  /** What writes are rejected with. */
  error: unknown = null;
  isReadable = true;
  #gate: Promise<void> | null = null;

  async read<K extends keyof StoredData>(key: K): Promise<StoredData[K] | null> {
    if (!this.isReadable) throw new DOMException('denied', 'SecurityError');
    return (this.values[key] as StoredData[K] | undefined) ?? null;
  }

  async write(values: Partial<StoredData>, durability?: 'strict'): Promise<void> {
    this.writes.push(values);
    await this.#gate;
    if (this.error) throw this.error;
    Object.assign(this.values, values);
    if (durability) this.lastStrict = values;
  }

  async remove(key: keyof StoredData): Promise<void> {
    delete this.values[key];
  }

  /** Holds up all writes until the returned function is called. */
  hold(): () => Promise<void> {
    let open = () => {};
    this.#gate = new Promise((resolve) => {
      open = resolve;
    });
    return () => {
      open();
      return settled();
    };
  }
}

/** One lock for the tabs of a test. Each call gives a tab's end of it. */
export function sharedLock(): () => WriteLock {
  let askHolder: (() => Promise<boolean>) | undefined;

  return () => {
    let grant = () => {};
    return {
      async acquire(onBusy) {
        if (!askHolder) return;
        onBusy();
        await new Promise<void>((resolve) => {
          grant = resolve;
        });
      },
      takeOver: () => void askHolder?.().then((isReleased) => isReleased && grant()),
      serve(handOver) {
        askHolder = handOver;
      },
    };
  };
}
