/** Causes that the work shows by itself, so that they need no cure: the line that lost data, or that let others in. */
import { followLabOrders } from '../../analysis/orders/lab-orders';
import { lossNamedIn } from '../../analysis/orders/named-losses';
import { factOf } from '../../lab/effects';
import type { OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import type { Account } from '../card/blame';
import { NOTES } from '../card/notes';
import { causeAt } from '../cause';
import { LineSandbox } from '../work/line-sandbox';
import type { Replay } from '../work/replay';
import { breakingLine } from './breaking-line';
import { cluesOf, type Inquiry, isInvariant } from './inquiry';

/** A condition that only some sources may reach a port. */
const RESTRICTION = /admissions\(.*?, (\d+)\).*source ==|!allows\([^)]*, (\d+)\)/s;
const DISCARDS = /^drbd\w+ .*(--discard-my-data|invalidate(?!-))/;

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

async function lostOrders(inquiry: Inquiry, clues: string): Promise<Account | undefined> {
  const { work, world, model } = inquiry;

  const ledger = /orders|an order|order \d/i.test(clues) ? await ledgerOf(work) : undefined;
  if (!ledger) {
    // The data are in a file that no ledger follows.
    const isRight = (machine: string) =>
      model.nearest.steps.some((step) => step.machine === machine && DISCARDS.test(step.command));
    const line = work.played.find(({ line, status }) => status === 0 && DISCARDS.test(line.command))?.line;
    if (!line || isRight(line.machine) || !clues.includes('file(')) return undefined;

    return causeAt(inquiry, { line, losesData: true, evidence: 'observed' }, NOTES.discardsCopy(line.machine));
  }

  const { loss, names = [] } = lossNamedIn(clues, followLabOrders(world, ledger)?.orders ?? []) ?? {};
  const line = work.lines.findLast((_, at) => loss?.cause && work.before(at).sequence <= loss.cause.id);
  return line && causeAt(inquiry, { line, losesData: true, evidence: 'observed' }, NOTES.lost(names.join(', ')));
}

function openPort(inquiry: Inquiry, clues: string): Account | undefined {
  const { work, world } = inquiry;
  const port = RESTRICTION.exec(clues)?.slice(1).find(Boolean);
  const isOpen = (each: World, machine: string) => {
    const { now, boot } = factOf(each, machine, `firewall ${port}/tcp`);
    return now || boot;
  };

  const openings = (port ? work.played : []).filter(
    ({ line: { machine }, started, after }) =>
      isOpen(world, machine) && !isOpen(started, machine) && isOpen(after, machine),
  );
  const line = openings.findLast((each) => clues.includes(each.line.machine))?.line;
  const look = line && { machine: line.machine, text: 'firewall-cmd --list-all' };
  return line && causeAt(inquiry, { line, evidence: 'observed' }, NOTES.admitsAll(`${port}/tcp`), look);
}

export async function observedCause(inquiry: Inquiry): Promise<Account | undefined> {
  const { check } = inquiry;
  const clues = cluesOf({ ...inquiry, check: ('behaviour' in check && check.after?.check) || check });
  const named = openPort(inquiry, clues) ?? (await lostOrders(inquiry, clues));
  return named ?? (isInvariant(inquiry) ? breakingLine(inquiry) : undefined);
}
