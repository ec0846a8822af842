import type { Machine } from '../../world/machine';
import type { UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { commandName } from '../command-name';
import type { UnitDefinition } from '../unitfile';
import { unitProcesses } from './processes';
import { unitLog } from './state';

/** Returns true if another start would exceed `StartLimitBurst=`. Otherwise records this start. */
export function startedTooOften(world: World, state: UnitState, definition: UnitDefinition): boolean {
  const interval = definition.span('Unit', 'StartLimitIntervalSec', 10_000) ?? Number.POSITIVE_INFINITY;
  const burst = Number(definition.last('Unit', 'StartLimitBurst') ?? 5);
  const recent = state.starts.filter((time) => time > world.now - interval);
  if (interval > 0 && burst > 0 && recent.length >= burst) return true;
  state.starts = [...recent, world.now];
  return false;
}

/** Logs the processes left over from a service's previous run, without killing them. */
export function logLeftoverProcesses(world: World, machine: Machine, unit: string): void {
  for (const { pid, command } of unitProcesses(machine, unit)) {
    const who = `process ${pid} (${commandName(command)})`;
    unitLog(world, machine, unit, `${unit}: Found left-over ${who} in control group while starting unit. Ignoring.`, 4);
    unitLog(
      world,
      machine,
      unit,
      'This usually indicates unclean termination of a previous run, or service implementation deficiencies.',
      4,
    );
  }
}
