/**
 * What customers would find in a world that is someone's work. They order in a throwaway copy, so they change neither
 * the work nor its grade, and a replay of the work needn't repeat them.
 */
import { makeKernel } from '../../simulation/kernel';
import type { DataCopy } from '../../world/orders';
import type { Shop, ShopCustomers } from '../../world/shop';
import type { World } from '../../world/world';
import { mergeCopies } from '../orders/copies';
import { holdingsOf } from '../orders/holdings';
import { placeOf } from './ledger';
import { newCustomers, playRound } from './round';

/** Far from the numbers of real orders. */
const TRIAL_NUMBER = 900_000_001;

/** A known copy counts while it has orders. Once the shop uses another kind of disk, it is only a leftover. */
function lastingCopies(world: World, known: ShopCustomers, found: readonly DataCopy[]): DataCopy[] {
  const isUsed = ({ kind }: DataCopy) =>
    found.length === 0 || (kind !== 'shared' && found.some((copy) => copy.kind === kind));

  return holdingsOf(world, { place: placeOf(known), copies: known.copies })
    .filter(({ copy, written }) => written?.size && isUsed(copy))
    .map(({ copy }) => copy);
}

/** `earlier` is the result for the world that was looked at last. It knows where the orders are while the shop is closed. */
export function tryShop(world: World, shop: Shop, earlier?: ShopCustomers): ShopCustomers {
  // A copy that goes on from a trial has that trial's receipts.
  const receipts = (world.shop ?? newCustomers(shop)).orders.map(({ missed, ...receipt }) => receipt);
  const tried = playRound(makeKernel(world), { ...newCustomers(shop), orders: receipts, nextNumber: TRIAL_NUMBER });

  const known = earlier ?? world.shop;
  const lasting = known ? lastingCopies(world, known, tried.copies) : [];
  return {
    ...tried,
    orders: tried.orders.slice(0, receipts.length),
    attempts: [],
    file: tried.file ?? known?.file,
    copies: mergeCopies(lasting, tried.copies),
  };
}
