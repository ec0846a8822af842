import type { Services } from '../programs/kit/family';
import { registerFilesystems } from '../storage/drivers';
import { registerBlockDrivers } from '../storage/io';
import { registerMounters } from '../storage/mount';

/**
 * Registers a family's storage drivers. Separate from `registerFamily`, so that the first prompt doesn't load storage
 * code.
 */
export function registerDrivers(services: Services): void {
  registerBlockDrivers(services.blockDrivers ?? {});
  registerMounters(services.mounters ?? {});
  registerFilesystems(services.filesystems ?? {});
}
