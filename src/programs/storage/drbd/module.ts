import { hasModule, loadModule } from '../../../machine/modules';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { refuse } from '../../kit/errors';

/** False: the module isn't installed. */
export function loadDrbd(world: World, machine: Machine): boolean {
  const isThere = hasModule(machine, 'drbd');
  if (isThere) loadModule(world, machine, 'drbd');
  return isThere;
}

export function needModule(process: Process): void {
  if (!process.transact(loadDrbd))
    refuse(
      `modprobe: FATAL: Module drbd not found in directory /lib/modules/${process.machine.kernel}\nFailed to modprobe drbd (No such file or directory)`,
      20,
    );
}
