/** What could decide a disaster on real machines, and does nothing here. */

import { clustersOf } from '../../../analysis/facts/clusters';
import { readConfiguration } from '../../../analysis/review/cib/configuration';
import { withIgnoredStop } from '../../../analysis/review/cib/recovery';
import { listed } from '../../../analysis/review/rule';
import { logDirectoryOf, type OrderFile } from '../../../analysis/shop/order-files';
import { storagePartsOf } from '../../../analysis/shop/storage-parts';
import { entryOf } from '../../../kernel/records';
import { volumeAt } from '../../../machine/files';
import { serversOn } from '../../../servers/sql/server';
import { decisiveSettings } from '../../../simulation/support/decisive';
import { mountOf, mountTable } from '../../../storage/mounts';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { DISASTER_KINDS, type DisasterKind } from '../../format/disaster-kinds';
import { MESSAGES } from './messages';
import { allTargets, type OpenShop } from './targets';

const allBut = (...spared: DisasterKind[]) => DISASTER_KINDS.filter((kind) => !spared.includes(kind));

const HITS_DATABASE = allBut('kill', 'hang');
const HITS_MACHINE = allBut('kill', 'hang', 'kill-database');
/** The only copy of an order loses its power, or all copies do at once. */
const HITS_EVERY_COPY: readonly DisasterKind[] = ['replication', 'blackout'];

/** A simulated commit always reaches the disk before it is confirmed. A real one doesn't with these values. */
const DATABASE_SETTINGS = [
  { kind: 'postgres', name: 'fsync', values: ['off'] },
  { kind: 'postgres', name: 'full_page_writes', values: ['off'] },
  { kind: 'mysql', name: 'innodb_flush_log_at_trx_commit', values: ['0', '2'] },
] as const;

const machineOf = ({ machines }: World, name: string) => entryOf(machines, name) as Machine;

function unsimulatedSettings(shop: OpenShop): Translated[] {
  const { machines } = allTargets(shop);
  return decisiveSettings(shop.world)
    .filter(({ machine }) => machines.some(({ name }) => name === machine))
    .map(({ what }) => MESSAGES.notSimulated(what));
}

function databaseSettings(shop: OpenShop): Translated[] {
  const settingsOn = (machine: Machine) =>
    DATABASE_SETTINGS.flatMap(({ kind, name, values }) =>
      serversOn(machine, kind).flatMap(({ settings }) =>
        values.flatMap((value) => (entryOf(settings, name) === value ? `${name} = ${value}` : [])),
      ),
    );

  return allTargets(shop).machines.flatMap(settingsOn).map(MESSAGES.unsafeWrites);
}

const commitLevel =
  (level: string) =>
  ({ needs }: OpenShop): Translated[] =>
    needs.unsyncedCommits.includes(level) ? [MESSAGES.unsafeWrites(`synchronous_commit = ${level}`)] : [];

/** A simulated mirror has no send buffer, and a simulated disk has no cache. */
const mirrorOption =
  (name: string, value: string) =>
  ({ world, needs }: OpenShop): Translated[] =>
    needs.keepers
      .flatMap((keeper) => Object.values(machineOf(world, keeper).drbd ?? {}))
      .flatMap(({ options }) =>
        entryOf(options, name) === value ? MESSAGES.unsafeWrites(`DRBD ${name} ${value}`) : [],
      );

const missingBarriers = ({ world, needs }: OpenShop): Translated[] =>
  needs.files
    .flatMap(({ machine, path }) => mountOf(mountTable(machineOf(world, machine)), path)?.options.split(',') ?? [])
    .filter((option) => option === 'nobarrier' || option === 'barrier=0')
    .map(MESSAGES.unsafeWrites);

/** A simulated table is whole without its write-ahead log. A real one lacks its latest commits. */
function strandedLogs({ world, needs }: OpenShop): Translated[] {
  // 0 in memory, 1 on the machine's own disk, and 2 where another machine can get at it.
  const reachOf = ({ machine, path }: OrderFile) => {
    const parts = storagePartsOf(world, machine, path);
    return Number(parts.length > 0) + Number(parts.some(({ kind }) => kind !== 'disk'));
  };

  return needs.files.flatMap((file) => {
    const log = logDirectoryOf(world, file);
    return log && reachOf(log) < reachOf(file) ? MESSAGES.strandedLog : [];
  });
}

function skippedSync({ world, needs }: OpenShop): Translated[] {
  const uuids = needs.files.flatMap(({ machine, path }) => volumeAt(machineOf(world, machine), path)?.disk?.uuid ?? []);

  return needs.keepers
    .flatMap((keeper) => Object.values(machineOf(world, keeper).drbd ?? {}))
    .flatMap(({ disk }) => (uuids.some((uuid) => uuid === disk?.meta.uncopied) ? MESSAGES.skippedSync : []));
}

/** No disaster makes a stop fail. */
function ignoredStops({ world }: OpenShop): Translated[] {
  const resources = clustersOf(world).flatMap(({ cib }) =>
    withIgnoredStop(readConfiguration(cib, world.epoch + world.now)),
  );
  return resources.length > 0 ? [MESSAGES.ignoredStop(listed(resources))] : [];
}

const BLIND_SPOTS: readonly (readonly [readonly DisasterKind[], (shop: OpenShop) => Translated[]])[] = [
  [DISASTER_KINDS, unsimulatedSettings],
  [HITS_MACHINE, ignoredStops],
  [HITS_DATABASE, databaseSettings],
  [HITS_DATABASE, commitLevel('off')],
  [['blackout'], commitLevel('remote_write')],
  [HITS_MACHINE, strandedLogs],
  [HITS_MACHINE, skippedSync],
  [HITS_MACHINE, mirrorOption('protocol', 'A')],
  [HITS_EVERY_COPY, mirrorOption('protocol', 'B')],
  [HITS_EVERY_COPY, mirrorOption('disk-flushes', 'no')],
  [HITS_EVERY_COPY, mirrorOption('no-disk-flushes', 'yes')],
  [HITS_EVERY_COPY, missingBarriers],
];

/** `shops` are the states that the trials began in. A machine that has taken over may have other settings. */
export function blindSpots(shops: readonly OpenShop[], kinds: readonly DisasterKind[]): Translated[] {
  const distinct = [...new Map(shops.map((shop) => [shop.world, shop])).values()];
  const found = BLIND_SPOTS.filter(([hit]) => kinds.some((kind) => hit.includes(kind))).flatMap(([, find]) =>
    distinct.flatMap(find),
  );

  return [...new Map(found.map((text) => [text.en, text])).values()];
}
