import type { Language } from '../../../../text/translated';
import type { CopyView, OrdersView, OrderView } from '../../../../views/orders/order-view';
import { clockText } from '../../../shared/time-text';
import { entryText } from '../../timeline/entry-text';
import { lossText } from './loss-text';
import { orderMessages } from './messages';
import { isConfirmed } from './order-text';

interface Fact {
  readonly name: string;
  readonly text: string;
  readonly isCommand?: boolean;
}

function whereabouts({ copies }: OrdersView, { id }: OrderView, language: Language): Fact[] {
  const t = orderMessages[language].card;
  const nameOf = ({ kind, machine }: CopyView) => (kind === 'shared' ? t.sharedDisk : t.diskOf(machine));
  const unreadable = copies.filter((copy) => copy.unreadable);
  const holders = copies.filter(({ written }) => written.includes(id));
  const lacking = copies.filter((copy) => !copy.unreadable && !holders.includes(copy));
  const caches = copies.flatMap(({ users }) => users).filter(({ cached }) => cached.includes(id));

  const places = [...holders.map(nameOf), ...caches.map(({ machine }) => t.memoryOf(machine))].join(', ');
  return [
    { name: t.where, text: places || (unreadable.length > 0 ? t.nowhereKnown : t.nowhere) },
    { name: t.missing, text: places && lacking.map(nameOf).join(', ') },
    { name: t.unreadable, text: unreadable.map(nameOf).join(', ') },
  ];
}

/** Who confirmed an order, where it is, and what lost it. */
export function factsOf(view: OrdersView, order: OrderView, epoch: number, language: Language): Fact[] {
  const t = orderMessages[language];
  const timed = (text: string, time: number) => `${text}, ${clockText(epoch, time).time}`;
  const facts: Fact[] = [
    {
      name: isConfirmed(order) ? t.card.confirmedBy : t.card.sentTo,
      text: order.server ?? t.state.unknown,
    },
    // The confirmation can come much later, and the ledger doesn't keep its time.
    { name: t.card.sentAt, text: order.time === undefined ? '' : clockText(epoch, order.time).time },
    ...whereabouts(view, order, language),
  ];

  if (order.state === 'lost') {
    const { loss } = order;
    const cause = loss?.cause;
    const isOverwritten = loss?.how === 'overwritten';
    // A loss without a cause may only have been found later, as after a reload.
    const how = loss && [lossText(loss, t) ?? [], cause ? [] : t.card.noticed].flat().join(', ');
    if (loss && how) facts.push({ name: t.row.lost, text: timed(how, loss.time) });

    if (cause?.kind === 'command.typed') {
      facts.push({ name: t.card.cause, text: `${cause.machine}# ${cause.facts.line}`, isCommand: true });
    } else {
      const fault = cause && timed([cause.machine ?? [], entryText(cause, language)].flat().join(': '), cause.time);
      facts.push({ name: t.card.cause, text: fault ?? (isOverwritten ? t.card.twoWriters : t.state.unknown) });
    }

    if (isOverwritten) facts.push({ name: t.card.recovery, text: t.card.fromBackup });
  }

  return facts.filter(({ text }) => text !== '');
}
