import type { Language } from '../../../../text/translated';
import type { OrdersView } from '../../../../views/orders/order-view';
import { durationText } from '../../../shared/time-text';
import { orderMessages } from './messages';

/** Customers order every three seconds, so their wait can differ from the outage by this much. */
const SAME_WAIT_MS = 3000;

/** What faults have cost, in data and then in time. Orders that can't be read may be lost, so none is called safe then. */
export function costSentences({ costs, customers }: OrdersView, language: Language, toldMs?: number): string[] {
  const t = orderMessages[language].costs;
  const { waitedMs, isWaiting, confirmed, refused, atRisk, lost, unknown } = costs;
  const over = customers === 'stopped' ? t.stopped : t.waited;
  const waited = isWaiting ? t.waiting : over;
  const isTold = !isWaiting && toldMs !== undefined && Math.abs((waitedMs ?? 0) - toldMs) <= SAME_WAIT_MS;

  return [
    t.confirmed(confirmed),
    lost > 0 && t.lost(lost),
    atRisk > 0 && t.atRisk(atRisk),
    unknown > 0 && t.unknown(unknown),
    lost + unknown === 0 && t.noneLost,
    Boolean(waitedMs) && !isTold && waited(durationText(waitedMs ?? 0, language)),
    refused > 0 && t.refused(refused),
  ].filter((sentence) => sentence !== false);
}
