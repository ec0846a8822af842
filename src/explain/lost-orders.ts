/** The line that lost the orders which a finding names. The ledger has seen it happen, so nothing is searched. */
import { followLabOrders } from '../analysis/orders/lab-orders';
import { lossNamedIn } from '../analysis/orders/named-losses';
import type { OrderLedger } from '../world/orders';
import type { Blame } from './blame';
import type { Inquiry } from './inquiry';
import { MESSAGES } from './messages';
import { LineSandbox } from './work/line-sandbox';
import type { Replay } from './work/replay';

const lossesIn = (ledger?: OrderLedger) =>
  ledger?.orders.filter((order) => order.loss ?? order.pendingLoss).length ?? 0;

/** Only the turn in which an order went tells why, so such a line is followed turn by turn, as the page follows it. */
async function ledgerOf(work: Replay): Promise<OrderLedger | undefined> {
  let ledger = followLabOrders(work.start);

  for (const [at, { line, after }] of work.played.entries()) {
    if (lossesIn(followLabOrders(after, ledger)) > lossesIn(ledger)) {
      const sandbox = new LineSandbox(work.before(at));
      sandbox.runtime.onTurn = () => {
        ledger = followLabOrders(sandbox.world, ledger, sandbox.world.cause);
      };
      await sandbox.wait(line.pause ?? 0);
      await sandbox.run(line);
    }
    ledger = followLabOrders(after, ledger);
  }
  return ledger;
}

export async function lossBehind({ work, world, check, failure }: Inquiry): Promise<Blame | undefined> {
  const inner = 'behaviour' in check ? (check.after?.check ?? check) : undefined;
  const clues = [failure.reason.en, inner?.expression, inner?.probe?.run].join(' ');
  const ledger = /orders|an order|order \d/i.test(clues) ? await ledgerOf(work) : undefined;
  if (!ledger) return undefined;

  const { loss, names = [] } = lossNamedIn(clues, followLabOrders(world, ledger)?.orders ?? []) ?? {};
  const line = work.lines.findLast((_, at) => loss?.cause && work.before(at).sequence <= loss.cause.id);
  return (
    line && { label: MESSAGES.lostOrders, quotes: [{ line, losesData: true }], fact: MESSAGES.lost(names.join(', ')) }
  );
}
