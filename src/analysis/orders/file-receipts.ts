/** Counts the orders of a lab that were lost before it began, and so were never seen on a disk. */
import { readFileIfThere } from '../../machine/files';
import type { Order, OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import { LISTED_MAX } from './reconcile';

/** Each line begins with the number of a confirmed order. */
const RECEIPTS = '/root/receipts';

function receiptNumbers({ machines }: World): number[] {
  const lines = Object.values(machines).flatMap(
    (machine) => readFileIfThere(machine, RECEIPTS)?.split('\n', LISTED_MAX) ?? [],
  );
  return [...new Set(lines.flatMap((line) => /^\d{1,9}\b/.exec(line)?.[0] ?? []).map(Number))];
}

const receiptId = (number: number | null) => `receipt ${number}`;

/** A receipt stands for its order until a file with that number is seen. Returns the same ledger if nothing has changed. */
export function withFileReceipts(ledger: OrderLedger, world: World): OrderLedger {
  const seen = ledger.orders.filter(({ id, number }) => id !== receiptId(number));
  const unseen = receiptNumbers(world)
    .filter((number) => !seen.some((order) => order.number === number))
    .map((number): Order => ({ id: receiptId(number), number, outcome: 'confirmed' }));

  const orders = [...seen, ...unseen].sort((a, b) => (a.number ?? 0) - (b.number ?? 0));
  const isSame = orders.length === ledger.orders.length && orders.every(({ id }, at) => id === ledger.orders[at]?.id);
  return isSame ? ledger : { ...ledger, orders };
}
