/** keepalived's VRRP instances, and what decides their election. */
import { mismatchOf, receiversOf } from '../servers/keepalived/adverts';
import { routersIn } from '../servers/keepalived/router';
import { adjustmentOf, failedTracks, isUp, tracksOf } from '../servers/keepalived/tracks';
import type { Keepalived, VrrpInstance } from '../world/keepalived';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { RouterView, TrackView } from './role-view';

/** The machines with a master whose advertisements an instance gets and accepts. */
const mastersHeardBy = (world: World, instance: VrrpInstance): string[] =>
  routersIn(world).flatMap((sender) => {
    const isHeard = ({ state, config }: VrrpInstance) =>
      state === 'MASTER' &&
      receiversOf(sender, config).some(([, each]) => each === instance) &&
      mismatchOf(instance.config, config) === null;
    return sender.daemon.instances.some(isHeard) ? sender.machine.name : [];
  });

/** An instance always tracks its own interfaces, so those count only once they have failed. */
function trackViews(daemon: Keepalived, instance: VrrpInstance): TrackView[] {
  const router = { daemon };
  const fatal = failedTracks(router, instance).map(({ name }) => name);

  return tracksOf(instance.config).flatMap((track) => {
    const { kind, name, isReversed } = track;
    const isDown = kind === 'file' ? adjustmentOf(router, track) < 0 : isUp(router, track) === isReversed;
    const hasFailed = isDown || fatal.includes(name);
    return hasFailed || kind !== 'interface' ? { name, hasFailed } : [];
  });
}

export function routersOn(world: World, { name: machine, keepalived, power }: Machine): RouterView[] {
  if (!keepalived || power !== 'running') return [];

  return keepalived.instances.map((instance) => {
    const { name, config, state, priority } = instance;
    const addresses = config.addresses.map(({ address }) => address).sort();
    return {
      machine,
      address: addresses.join(', ') || name,
      state,
      priority,
      hears: mastersHeardBy(world, instance),
      tracks: trackViews(keepalived, instance),
    };
  });
}
