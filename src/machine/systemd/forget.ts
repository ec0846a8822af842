import { entryOf, setEntry } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { removeFileIfThere } from '../files';
import { TRANSIENT_PATH } from '../unitload';
import { isMentioned } from './dependencies';
import { idleState, unitDefinition } from './state';

/** Drops the state of an inactive unit that no loaded unit names, as systemd's garbage collection does. */
export function forgetUnit(world: World, machine: Machine, unit: string): void {
  const state = entryOf(machine.units, unit);
  const collected = unitDefinition(machine, unit).last('Unit', 'CollectMode') === 'inactive-or-failed';
  if (state?.active !== 'inactive' && !(state?.active === 'failed' && collected)) return;
  if (machine.jobs.some((job) => job.unit === unit)) return;
  if (isMentioned(machine, unit)) return;
  removeFileIfThere(machine, `${TRANSIENT_PATH}/${unit}`, world.epoch + world.now);
  const fresh = idleState(world);
  if (state.starts.length === 0) delete machine.units[unit];
  else setEntry(machine.units, unit, { ...fresh, starts: state.starts });
}
