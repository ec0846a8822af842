/** Follows the orders that a lab's script or its student has written. It never changes the world. */

import { entryOf } from '../../kernel/records';
import { baseName, peekInode, readFileIfThere } from '../../machine/files';
import { copiesOn } from '../../servers/postgresql/copies';
import type { Filesystem } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { DataCopy, Order, OrderLedger, OrderPlace } from '../../world/orders';
import type { World } from '../../world/world';
import { observe } from '../judge/observe';
import { directoriesOf } from '../judge/services';
import { contentsOf, fileOrderId, inodeAt, itemIn, ORDERS, orderTablesIn } from './contents';
import { copiesBelow, copiesOf, mergeCopies } from './copies';
import { withFileReceipts } from './file-receipts';
import { type Holding, holdingsOf, isOnEveryCopy } from './holdings';
import { lastOverwrite } from './losses';
import { LISTED_MAX, reconcile } from './reconcile';

/** Where a lab's client lists the items that were confirmed to it, one on each line. */
const RECEIPTS = ['/root/receipts.old', '/root/receipts'];

function placesIn(world: World): OrderPlace[] {
  const tables = Object.values(world.machines).flatMap((machine) =>
    copiesOn(machine).flatMap(({ datadir: directory }) =>
      orderTablesIn(peekInode(machine, directory)).map(
        ({ database }): OrderPlace => ({ kind: 'postgres', directory, database }),
      ),
    ),
  );
  const directories = observe(world)
    .services.flatMap(({ service }) => directoriesOf(service))
    .map(
      (mount): OrderPlace => ({ kind: 'files', directory: baseName(mount) === ORDERS ? mount : `${mount}/${ORDERS}` }),
    );

  return [...tables, ...directories];
}

/** Disks are searched directly, because a lab may begin with one that no node can mount. */
function copiesAt(world: World, place: OrderPlace): DataCopy[] {
  const machines = Object.values(world.machines);
  if (place.kind !== 'files')
    return machines
      .filter((machine) => orderTablesIn(peekInode(machine, place.directory)).length > 0)
      .flatMap((machine) => copiesOf(world, machine, place.directory));

  return ['/', `/${ORDERS}`].flatMap((path) => {
    const hasOrders = ({ tree }: Filesystem) => !!contentsOf(place, inodeAt(tree.root, path))?.size;
    return machines.flatMap((machine) =>
      Object.values(machine.devices ?? {})
        .filter(({ backing }) => backing.driver === 'drbd' || backing.driver === 'iscsi')
        .flatMap(({ name }) => copiesBelow(world, machine, name, path, hasOrders)),
    );
  });
}

/** The orders that a second writer overwrote before a lab of 1.2.0 or earlier began. Their files have lost their names. */
function overwrittenOrders(world: World, holdings: readonly Holding[]): Order[] {
  return holdings
    .flatMap(({ damage }) => damage?.orphans ?? [])
    .filter((inode) => inode.kind === 'file')
    .flatMap((file) => {
      const number = /^order (\d+)/.exec(file.content)?.[1];
      if (!number) return [];

      const id = fileOrderId(number, file);
      return { id, number: Number(number), item: itemIn(file), outcome: 'confirmed', loss: lastOverwrite(world) };
    });
}

function findLedger(world: World): OrderLedger | undefined {
  const ledger = placesIn(world)
    .map((place) => ({ place, copies: mergeCopies([], copiesAt(world, place)), orders: [], archived: 0 }))
    .find(({ copies }) => copies.length > 0);
  return ledger && { ...ledger, orders: overwrittenOrders(world, holdingsOf(world, ledger)) };
}

function receiptsIn(world: World): string[] {
  const host = Object.values(world.machines).find(({ kind }) => kind === 'hypervisor');
  const lines = RECEIPTS.flatMap((path) => (host && readFileIfThere(host, path)?.split('\n', LISTED_MAX)) ?? []);
  return lines.filter((line) => line !== '');
}

const isPrimary = (machine: Machine | undefined) =>
  !!machine && copiesOn(machine).some(({ role, isRunning }) => isRunning && role === 'primary');

/** A crashed primary keeps rows that it never confirmed. Where there are receipts, they tell those apart. */
function withReceipts(ledger: OrderLedger, before: OrderLedger, world: World): OrderLedger {
  const receipts = new Set(receiptsIn(world));
  if (receipts.size === 0) return ledger;

  const holdings = holdingsOf(world, ledger);
  const primaries = holdings.filter(({ copy }) => isPrimary(entryOf(world.machines, copy.machine)));
  const outcomes = new Map(before.orders.map(({ id, outcome }) => [id, outcome]));

  // A row that appears on a running primary was committed by hand.
  const wasConfirmed = (id: string) =>
    outcomes.has(id) ? outcomes.get(id) === 'confirmed' : primaries.some(({ written }) => written?.has(id));

  const orders = ledger.orders.map((order): Order => {
    const isConfirmed = receipts.has(order.id) || wasConfirmed(order.id) || isOnEveryCopy(holdings, order.id);
    const outcome = isConfirmed ? 'confirmed' : 'unconfirmed';
    return outcome === order.outcome ? order : { ...order, outcome };
  });

  for (const { id } of orders) receipts.delete(id);
  for (const item of receipts) orders.push({ id: item, number: null, item, outcome: 'confirmed' });

  return orders.every((order, at) => order === ledger.orders[at]) ? ledger : { ...ledger, orders };
}

/**
 * The ledger of a lab's orders, to be kept beside the world. `before` is that of an earlier world of the same run, and
 * is returned if nothing has changed. A caller that sees every change passes `world.cause`, so that losses get a cause.
 */
export function followLabOrders(
  world: World,
  before?: OrderLedger,
  cause: number | null = null,
): OrderLedger | undefined {
  const known = before ?? findLedger(world);
  if (!known) return undefined;

  const copies = mergeCopies(known.copies, copiesAt(world, known.place));
  const ledger = reconcile(copies === known.copies ? known : { ...known, copies }, world, cause);
  return ledger.place.kind === 'files' ? withFileReceipts(ledger, world) : withReceipts(ledger, known, world);
}
