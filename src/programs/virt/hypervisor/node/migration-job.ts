/** A daemon's end of a migration, which it cancels by itself when the client has gone. */
import { schedule } from '../../../../kernel/events';
import { entryOf } from '../../../../kernel/records';
import { resume } from '../../../../machine/power';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { changeLibvirt, stopDomain } from './view';

declare module '../../../../kernel/events' {
  interface EventMap {
    /** libvirtd checks that the client of a migration is still there. */
    'guest.migration': { machine: string; domain: string };
  }
}

const CHECK_MS = 500;

export function watchMigration(world: World, node: Machine, domain: string): void {
  const client = entryOf(node.qemu, domain)?.migration?.client;
  if (!client) return;
  const machine = node.name;
  if (entryOf(world.machines, client.machine)?.processes[client.pid])
    schedule(
      world,
      CHECK_MS,
      'guest.migration',
      { machine, domain },
      { machine, key: `migration:${machine}:${domain}` },
    );
  else cancelMigration(world, node, domain);
}

/** The source goes on as before, and the destination discards what it has received. */
export function cancelMigration(world: World, node: Machine, name: string): void {
  const qemu = entryOf(node.qemu, name);
  if (!qemu?.migration) return;
  const { role, wasRunning } = qemu.migration;
  delete qemu.migration;
  if (role === 'destination') stopDomain(world, node, name, 'failed');
  else if (wasRunning) changeLibvirt(world, node, (view) => resume(view, name));
}
