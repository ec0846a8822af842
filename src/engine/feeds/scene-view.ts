import { healthOf } from '../../analysis/health/health';
import type { Trials } from '../../analysis/health/trials';
import { accountsOf } from '../../views/account/accounts';
import { clientsOf } from '../../views/client-probe';
import { disksOf } from '../../views/disks';
import { mechanismOf } from '../../views/mechanism';
import { ordersOf } from '../../views/orders/orders';
import { resourcesOf } from '../../views/resources';
import { serverRolesOf } from '../../views/roles';
import type { DeclaredService } from '../../views/service-check-view';
import { storageOf } from '../../views/storage/storage';
import type { World } from '../../world/world';
import { EMPTY_VIEW, type PublicView } from '../view';
import { Projector } from './projector';

/**
 * A view of a world that the topology can draw without an engine. `earlier` holds the worlds that led to it, oldest
 * first; the client's outages are measured on them. Without `trials`, it is never called healthy.
 */
export function sceneViewOf(
  world: World,
  earlier: readonly World[] = [],
  trials?: Trials,
  declared?: DeclaredService,
): PublicView {
  const projector = new Projector(() => {});
  const machines = projector.machines(world);
  return {
    ...EMPTY_VIEW,
    clock: { ...EMPTY_VIEW.clock, now: world.now, epoch: world.epoch },
    machines,
    networks: projector.networks(world),
    ...resourcesOf(world, machines),
    ...clientsOf(world, earlier.toReversed(), (observation) => healthOf(observation, trials), declared),
    account: accountsOf(world, earlier.toReversed()).at(-1) ?? null,
    mechanism: mechanismOf(world, machines),
    roles: serverRolesOf(world),
    disks: disksOf(world),
    storage: storageOf(world),
    // A lab that was made from a world with customers has their ledger, but nothing keeps it up to date.
    orders: world.lab ? null : ordersOf(world),
    faults: world.faults,
    blocks: projector.blocks(world),
  };
}
