/** A client that only lists a service's file systems, and so can follow a live cluster without leaving a trace. */
import { mountAt } from '../../servers/clients/files';
import type { Machine } from '../../world/machine';
import { directoriesOf, type Service } from '../judge/services';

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
    if (!volume?.disk) return known ?? [];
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
