import type { Order, OrderLoss } from '../../world/orders';

type Listed = Pick<Order, 'number' | 'item' | 'loss'>;

/** A smaller number could be a port, a status or a count. */
const NUMBER_MIN = 1000;

export interface NamedLoss {
  readonly loss: OrderLoss;
  /** The numbers or items of the orders. */
  readonly names: readonly string[];
}

const wordsOf = (text: string) =>
  ` ${text
    .split(/[^\p{L}\p{N}]+/u)
    .join(' ')
    .trim()} `;

const hasWord = (text: string, word: string) => wordsOf(text).includes(wordsOf(word));

/**
 * The loss that a failing goal is about: the first one with a known cause, of an order that `text` names. The goal, its
 * card and the order's details all take their line from that cause.
 */
export function lossNamedIn(text: string, orders: readonly Listed[]): NamedLoss | undefined {
  const named = orders.flatMap(({ number, item, loss }) => {
    const name = [number !== null && number >= NUMBER_MIN && String(number), item].find(
      (each) => each && hasWord(text, each),
    );
    return name && loss?.cause ? { name, loss } : [];
  });

  const loss = named.map((each) => each.loss).sort((one, other) => one.time - other.time)[0];
  const names = named.flatMap((each) => (each.loss.cause?.id === loss?.cause?.id ? each.name : []));
  return loss && { loss, names: [...new Set(names)] };
}
