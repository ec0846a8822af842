/** Many a design works in one direction only. These are the states in which the other direction is tried. */

import { needsOf } from '../../../analysis/shop/needs';
import type { Pause } from '../../../kernel/runtime';
import type { World } from '../../../world/world';
import { preventFailback } from './administrator';
import { playRejoin, playScenario } from './play';
import { powerLoss } from './scenarios';
import { ShopCopy } from './shop-copy';
import { activeMachines, newMachines, type OpenShop } from './targets';
import { watchUntilRest } from './watch';

/** A takeover that is too slow for one promise may still be the start of another's trials. */
const TAKEOVER_SECONDS = 300;

/** A machine has lost its power, and was brought back. */
interface Recovery {
  readonly shop: OpenShop;
  /** The world at rest, before the machine returned. */
  readonly meanwhile: World;
  readonly hadChores: boolean;
}

/** Other machines have taken over from one that served. */
export interface Handover {
  readonly from: string;
  readonly to: readonly string[];
  readonly shop: OpenShop;
  /**
   * `lasting`: the shop stays there by itself. `held`: it does since its resources were made sticky. `passing`: it fails
   * back all the same, so `from` is still off.
   */
  readonly kind: 'lasting' | 'held' | 'passing';
  /** An administrator had to bring `from` back. */
  readonly hadChores: boolean;
}

export interface Takeover {
  readonly handovers: readonly Handover[];
  /** The shop didn't survive this machine's power cut or its return, which no trial of the first direction shows. */
  readonly trouble?: { readonly shop: OpenShop; readonly machine: string };
}

function shopIn(world: World): OpenShop | null {
  const needs = world.shop && needsOf(world, world.shop.shop);
  return needs ? { world, needs } : null;
}

/** Gives the step that the shop didn't survive, if any. */
export async function recovery(world: World, machine: string, pause?: Pause): Promise<Recovery | 'loss' | 'return'> {
  const loss = await playScenario(powerLoss(machine), world, TAKEOVER_SECONDS, pause);
  if (loss.breach) return 'loss';

  const rejoin = await playRejoin(loss, TAKEOVER_SECONDS, pause);
  const shop = rejoin.breach ? null : shopIn(rejoin.world);
  return shop ? { shop, meanwhile: loss.beforeRepair, hadChores: rejoin.hadChores } : 'return';
}

const serves = ({ needs }: OpenShop, machine: string) => activeMachines(needs).includes(machine);

/** A recovery after which the shop stays where it went. Null if stickiness doesn't keep it there. */
async function heldRecovery(world: World, machine: string, pause?: Pause): Promise<Recovery | null> {
  const copy = new ShopCopy(world, pause);
  if (!(await preventFailback(copy, machine))) return null;
  if (await watchUntilRest(copy, { within: TAKEOVER_SECONDS })) return null;

  const held = await recovery(copy.world, machine, pause);
  return typeof held === 'string' || serves(held.shop, machine) ? null : held;
}

/** Null if nothing has to take over from the machine, as behind a load balancer. */
async function handoverOf(before: OpenShop, from: string, plain: Recovery, pause?: Pause): Promise<Handover | null> {
  const handover = (kind: Handover['kind'], { shop, hadChores }: Omit<Recovery, 'meanwhile'>): Handover | null => {
    const to = newMachines(shop, before);
    return to.length > 0 ? { from, to, shop, kind, hadChores } : null;
  };
  if (!serves(plain.shop, from)) return handover('lasting', plain);

  const shop = shopIn(plain.meanwhile);
  const passing = shop && handover('passing', { shop, hadChores: false });
  const held = passing && (await heldRecovery(before.world, from, pause));
  return held ? handover('held', held) : passing;
}

async function replaceMachines(first: OpenShop, pause?: Pause): Promise<Takeover> {
  const handovers: Handover[] = [];
  let trouble: Takeover['trouble'];
  let shop = first;

  for (const machine of activeMachines(first.needs)) {
    if (!serves(shop, machine)) continue;

    const plain = await recovery(shop.world, machine, pause);
    if (typeof plain === 'string') {
      if (plain === 'return' || shop !== first) trouble ??= { shop, machine };
      continue;
    }

    const handover = await handoverOf(shop, machine, plain, pause);
    if (handover) handovers.push(handover);
    if (handover && handover.kind !== 'passing') shop = handover.shop;
  }
  return { handovers, trouble };
}

/** Only a finished takeover is kept, because `pause` may cancel one. */
const finished = new WeakMap<OpenShop, Takeover>();

/** A power cut makes any design take over, where a move would need Pacemaker. All disasters of a test share the result. */
export async function takeoverOf(first: OpenShop, pause?: Pause): Promise<Takeover> {
  const takeover = finished.get(first) ?? (await replaceMachines(first, pause));
  finished.set(first, takeover);
  return takeover;
}
