import { entryOf } from '../../kernel/records';
import { compareGenerations } from '../../storage/drbd/metadata';
import { connectionsOf, diskState, keyOf } from '../../storage/drbd/states';
import type { DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** The DRBD resources that are up on a machine. The lists hold their names. */
export interface DrbdFacts {
  /** The resources of which it is Primary. */
  readonly primary: readonly string[];
  /** The resources that don't try to connect. */
  readonly standAlone: readonly string[];
  /** The resources whose local disk is UpToDate. */
  readonly upToDate: readonly string[];
  /** The resources that are connected, with every copy up to date. */
  readonly replicating: readonly string[];
  /** The resources with writes that a peer lacks. If that is so on both sides, it is a split brain. */
  readonly ahead: readonly string[];
  /** The configured options and handlers in effect, by resource: `options.r0['fence-peer']`. */
  readonly options: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const isReplicating = (volume: DrbdResource): boolean =>
  (volume.isClient || diskState(volume) === 'UpToDate') &&
  connectionsOf(volume).every(({ peer, isPeerClient }) => peer && (isPeerClient || peer.disk === 'UpToDate'));

/** A split brain: the machines whose disconnected copy of a volume has been written to, as the volume itself has. */
export const divergedFrom = (world: World, volume: DrbdResource | undefined): Machine[] =>
  Object.values(world.machines).filter(({ name, drbd }) => {
    if (!volume?.disk || connectionsOf(volume).some(({ peer }) => peer?.machine === name)) return false;
    const copy = entryOf(drbd, keyOf(volume));
    return copy?.disk && copy !== volume && compareGenerations(volume.disk.meta, copy.disk.meta) === 'split';
  });

export function drbdFacts({ drbd = {} }: Machine): DrbdFacts {
  const volumes = Object.values(drbd);
  const withAny = (test: (volume: DrbdResource) => unknown) => [
    ...new Set(volumes.filter(test).map(({ name }) => name)),
  ];
  const lagging = withAny((volume) => !isReplicating(volume));
  return {
    primary: withAny(({ role }) => role === 'Primary'),
    standAlone: withAny(({ link }) => !link),
    upToDate: withAny((volume) => diskState(volume) === 'UpToDate'),
    replicating: withAny(({ name }) => !lagging.includes(name)),
    ahead: withAny(({ disk }) => disk?.meta.base),
    options: Object.fromEntries(volumes.map(({ name, options }) => [name, options])),
  };
}
