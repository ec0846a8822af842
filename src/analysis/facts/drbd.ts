import { connectionsOf, diskState } from '../../storage/drbd/states';
import type { DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';

/** The DRBD resources that are up on a machine. The lists hold their names. */
export interface DrbdFacts {
  /** The resources that don't try to connect. */
  readonly standAlone: readonly string[];
  /** The resources that are connected, with every copy up to date. */
  readonly replicating: readonly string[];
  /** The resources with writes that a peer lacks. If that is so on both sides, it is a split brain. */
  readonly ahead: readonly string[];
  /** The options and handlers in effect, by resource: `options.r0['fence-peer']`. */
  readonly options: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const isReplicating = (volume: DrbdResource): boolean =>
  (volume.isClient || diskState(volume) === 'UpToDate') &&
  connectionsOf(volume).every(({ peer, isPeerClient }) => peer && (isPeerClient || peer.disk === 'UpToDate'));

export function drbdFacts({ drbd = {} }: Machine): DrbdFacts {
  const volumes = Object.values(drbd);
  const withAny = (test: (volume: DrbdResource) => unknown) => [
    ...new Set(volumes.filter(test).map(({ name }) => name)),
  ];
  const lagging = withAny((volume) => !isReplicating(volume));
  return {
    standAlone: withAny(({ link }) => !link),
    replicating: withAny(({ name }) => !lagging.includes(name)),
    ahead: withAny(({ disk }) => disk?.meta.base),
    options: Object.fromEntries(volumes.map(({ name, options }) => [name, options])),
  };
}
