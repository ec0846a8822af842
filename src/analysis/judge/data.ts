/** A service's file systems: whether they can be read, and whether what they confirmed is still there. */

import { entryOf } from '../../kernel/records';
import { ioFailure, placeOf } from '../../storage/io';
import { graftAt } from '../../storage/mounts';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { directoriesOf, type Service } from './services';

function mountAt(machine: Machine, directory: string): { device: string; volume: Volume } | undefined {
  const graft = graftAt(machine, directory);
  const volume = graft?.volume ? entryOf(machine.volumes, graft.volume) : undefined;
  return graft?.volume && volume?.disk ? { device: graft.volume, volume } : undefined;
}

/** The first file system of a service that is mounted on this machine and hangs or fails. */
export function unreadableOn(world: World, machine: Machine, service: Service): string | undefined {
  return directoriesOf(service).find((directory) => {
    const mount = mountAt(machine, directory);
    if (!mount) return false;
    return mount.volume.failure || mount.volume.waiting || ioFailure(placeOf(world, machine, mount.device), 'read');
  });
}

/** What is known of the top directory of one file system. */
export interface Ledger {
  readonly directory: string;
  /** The mount that was last seen. */
  readonly volume: number;
  /** The names that were there while the mount had nothing left to write. */
  readonly confirmed: readonly string[];
  /** Confirmed names that a later mount lacks. */
  readonly lost: readonly string[];
}

/** A name that disappears under one mount was deleted. One that the next mount lacks was lost. */
export function nextLedgers(machine: Machine, service: Service, before: readonly Ledger[]): Ledger[] {
  return directoriesOf(service).flatMap((directory) => {
    const known = before.find((ledger) => ledger.directory === directory);
    const volume = mountAt(machine, directory)?.volume;
    if (!volume) return known ?? [];
    const isThere = (name: string) => Object.hasOwn(volume.root.entries, name);
    const { confirmed = [], lost = [] } = known ?? {};
    // Another node may delete files of a cluster file system while this one isn't looking.
    const isSameMount = known?.volume === volume.id || volume.coherent;
    return {
      directory,
      volume: volume.id,
      confirmed: volume.dirty ? confirmed.filter(isThere) : Object.keys(volume.root.entries),
      lost: [...lost, ...(isSameMount ? [] : confirmed)].filter((name) => !isThere(name)),
    };
  });
}
