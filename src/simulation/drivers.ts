import { registerClients } from '../network/clients';
import type { Services } from '../programs/kit/family';
import { registerFilesystems } from '../storage/drivers';
import { registerBlockDrivers } from '../storage/io';
import { registerMounters } from '../storage/mount';

/**
 * Registers a family's storage drivers and clients. Separate from `registerFamily`, so that the first prompt doesn't
 * load their code.
 */
export function registerDrivers(services: Services): void {
  registerBlockDrivers(services.blockDrivers ?? {});
  registerClients(services.clients ?? []);
  registerMounters(services.mounters ?? {});
  registerFilesystems(services.filesystems ?? {});
}
