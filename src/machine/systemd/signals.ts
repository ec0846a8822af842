import { schedule } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { UnitDefinition } from '../unitfile';
import { unitProcesses } from './processes';

/** The values of `KillMode=`, which selects the processes that are signalled when a service stops. */
type KillMode = 'control-group' | 'mixed' | 'process' | 'none';

/** Ms that a placeholder process takes to exit after a signal. */
const OPAQUE_STOP_MS = 15;

/** Returns a service's `KillMode=` and `KillSignal=`, with their defaults. */
export function signalsOf(definition: UnitDefinition): { mode: KillMode; kill: string } {
  const mode = definition.last('Service', 'KillMode') as KillMode | undefined;
  const kill = definition.last('Service', 'KillSignal') ?? 'SIGTERM';
  return { mode: mode ?? 'control-group', kill: kill.replace(/^SIG/, '') };
}

/** Signals the processes of a stopping unit according to `KillMode=`. Returns whether there are any to wait for. */
export function signalUnit(
  world: World,
  machine: Machine,
  unit: string,
  definition: UnitDefinition,
  signal: string,
): boolean {
  const { mode } = signalsOf(definition);
  const state = entryOf(machine.units, unit);
  const main = state?.mainPid || state?.controlPid;
  const targets = unitProcesses(machine, unit).filter(({ pid }) => mode === 'control-group' || pid === main);
  if (mode === 'none') return false;
  for (const process of targets) {
    if (process.execute || process.session) process.signals = [...(process.signals ?? []), signal];
    else {
      schedule(
        world,
        OPAQUE_STOP_MS,
        'unit.process.exit',
        { machine: machine.name, unit, pid: process.pid, status: 0, signal },
        { machine: machine.name },
      );
    }
  }
  return targets.length > 0;
}
