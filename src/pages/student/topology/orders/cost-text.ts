import type { Language } from '../../../../text/translated';
import type { OrdersView } from '../../../../views/orders/order-view';
import { durationText } from '../../../shared/time-text';
import { orderMessages } from './messages';

/** What faults have cost, in data and then in time. Orders that can't be read may be lost, so none is called safe then. */
export function costSentences({ costs, customers }: OrdersView, language: Language): string[] {
  const t = orderMessages[language].costs;
  const { waitedMs, isWaiting, confirmed, refused, atRisk, lost, unknown } = costs;
  const over = customers === 'stopped' ? t.stopped : t.waited;
  const waited = isWaiting ? t.waiting : over;

  return [
    t.confirmed(confirmed),
    lost > 0 && t.lost(lost),
    atRisk > 0 && t.atRisk(atRisk),
    unknown > 0 && t.unknown(unknown),
    lost + unknown === 0 && t.noneLost,
    Boolean(waitedMs) && waited(durationText(waitedMs ?? 0, language)),
    refused > 0 && t.refused(refused),
  ].filter((sentence) => sentence !== false);
}
