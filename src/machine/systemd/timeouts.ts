import { cancelEvent, schedule } from '../../kernel/events';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { UnitDefinition } from '../unitfile';

declare module '../../kernel/events' {
  interface EventMap {
    /** A service's `TimeoutStartSec=`, `TimeoutStopSec=` or `RuntimeMaxSec=` has expired. */
    'unit.timeout': { machine: string; unit: string };
  }
}

export const DEFAULT_TIMEOUT = 90_000;

export function startTimeout(definition: UnitDefinition, otherwise: number | null = DEFAULT_TIMEOUT): number | null {
  return timeout(definition, 'TimeoutStartSec', otherwise);
}

export function stopTimeout(definition: UnitDefinition): number | null {
  return timeout(definition, 'TimeoutStopSec', DEFAULT_TIMEOUT);
}

/** Returns a start or stop timeout in ms, falling back to `TimeoutSec=`. Null means no timeout. */
function timeout(definition: UnitDefinition, setting: string, otherwise: number | null): number | null {
  const both = definition.span('Service', 'TimeoutSec', otherwise ?? Number.POSITIVE_INFINITY);
  return definition.span('Service', setting, both ?? Number.POSITIVE_INFINITY);
}

export function armTimeout(world: World, machine: Machine, unit: string, time: number | null): void {
  disarmTimeout(world, machine, unit);
  if (time === null || time === 0) return;
  schedule(
    world,
    time,
    'unit.timeout',
    { machine: machine.name, unit },
    { machine: machine.name, key: timeoutKey(machine, unit) },
  );
}

export function disarmTimeout(world: World, machine: Machine, unit: string): void {
  cancelEvent(world, timeoutKey(machine, unit));
}

function timeoutKey(machine: Machine, unit: string): string {
  return `unit.timeout:${machine.name}:${unit}`;
}
