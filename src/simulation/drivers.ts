import type { Services } from '../programs/kit/family';
import { registerFilesystems } from '../storage/drivers';
import { registerBlockDrivers } from '../storage/io';
import { registerMounters } from '../storage/mount';

/** Makes a family's storage drivers part of every simulation. Apart from `joinServices`: the first prompt waits for no disk. */
export function joinDrivers(services: Services): void {
  registerBlockDrivers(services.blockDrivers ?? {});
  registerMounters(services.mounters ?? {});
  registerFilesystems(services.filesystems ?? {});
}
