import { expect } from 'vitest';
import type { EventHandlers } from '../kernel/events';
import { Kernel } from '../kernel/kernel';
import { entryOf } from '../kernel/records';
import { blankWorld } from '../kernel/testing';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { handlers as daemonHandlers, idleDaemon, oneshot, services } from './daemons';
import { makeMachine } from './image';
import type { ImageOptions } from './image/options';
import { handlers as powerHandlers, powerOn } from './power';
import { registerServices, type ServiceTable } from './service';
import { handlers as unitHandlers } from './units';

/** The start time of the machine layer's test worlds. */
export const TEST_EPOCH = Date.UTC(2023, 3, 3, 9, 0, 0);

/** The machine layer's event handlers for tests. Connectivity changes are ignored. */
export const testHandlers: EventHandlers = {
  ...powerHandlers,
  ...unitHandlers,
  ...daemonHandlers,
  'connectivity.changed': () => {},
};

/** Stubs for the daemons of higher layers that a boot needs. */
const standIns: ServiceTable = {
  'NetworkManager.service': idleDaemon(100),
  'NetworkManager-wait-online.service': oneshot(500),
  'sshd-keygen@.service': oneshot(100),
  'sshd.service': idleDaemon(30),
};

/** A world of freshly installed machines that are switched off. */
export function imageWorld(...machines: Machine[]): World {
  return {
    ...blankWorld('machine-test', TEST_EPOCH),
    machines: Object.fromEntries(machines.map((machine) => [machine.name, machine])),
  };
}

/**
 * A kernel with one machine `node1` that has booted. It replaces services for the whole process, so only `*.isolated.test.ts`
 * files may call it.
 */
export function bootedKernel(options: Partial<ImageOptions> = {}): Kernel {
  expect(expect.getState().testPath).toMatch(/\.isolated\.test\.ts$/);
  registerServices({ ...services, ...standIns });
  const machine = makeMachine({ name: 'node1', time: TEST_EPOCH, ...options });
  const kernel = new Kernel(imageWorld(machine), testHandlers);
  kernel.transact((world) => powerOn(world, machine.name));
  runFor(kernel, 30_000);
  return kernel;
}

/** Handles all events of the next `ms` of simulated time. */
export function runFor(kernel: Kernel, ms: number): void {
  const until = kernel.world.now + ms;
  while ((kernel.nextEventTime ?? Number.POSITIVE_INFINITY) <= until) kernel.step();
  kernel.advance(until);
}

/** The journal's messages of a machine, newest boot only. */
export function messages(kernel: Kernel, machine = 'node1', unit?: string): string[] {
  const own = entryOf(kernel.world.machines, machine);
  return (own?.log ?? [])
    .filter((entry) => entry.boot === own?.boot && (unit === undefined || entry.unit === unit))
    .map((entry) => entry.message);
}

/** A new machine in a world of its own, for tests that change both directly. */
export function loneMachine(name = 'node1'): { world: World; machine: Machine } {
  const machine = structuredClone(makeMachine({ name, time: TEST_EPOCH }));
  return { world: imageWorld(machine), machine };
}
