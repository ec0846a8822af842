import { clusterOn } from '../../corosync/identity';
import { releaseOf } from '../../pacemaker/release/profile';
import type { Cluster as Model } from '../../pacemaker/scheduler/model/cluster';
import { readCluster } from '../../pacemaker/scheduler/state';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { type Cluster, clustersOf } from '../facts/clusters';

/** A running cluster, as its leading partition sees it. */
export type Site = Cluster & { readonly model: Model };

export const siteNameOf = ({ name, corosync }: Machine): string | null => corosync && clusterOn(name, corosync);

const models = new WeakMap<Element, Model>();

function modelAt(world: World, cib: Element): Model {
  const now = (world.epoch + world.now) / 1000;
  const known = models.get(cib);
  // Failures expire and rules change their value while the CIB stays the same. A `date_spec` doesn't tell when.
  const isSameMinute = known && known.now <= now && Math.floor(known.now / 60) === Math.floor(now / 60);
  if (isSameMinute && now < (known.recheckAt() ?? Number.POSITIVE_INFINITY)) return known;
  const model = readCluster(cib, world.epoch + world.now, { live: true, release: releaseOf(world) });
  models.set(cib, model);
  return model;
}

export const sitesOf = (world: World): Site[] =>
  clustersOf(world)
    .filter((one, _, all) => one === all.find(({ machine }) => siteNameOf(machine) === siteNameOf(one.machine)))
    .map((cluster) => ({ ...cluster, model: modelAt(world, cluster.cib) }));
