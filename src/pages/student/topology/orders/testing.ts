import type { CopyView, OrdersView, OrderView } from '../../../../views/orders/order-view';

/** Orders from `first` to `last`. */
export const numbered = (first: number, last: number, part: Partial<OrderView> = {}, step = 1): OrderView[] =>
  Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, at) => {
    const number = first + at * step;
    return { id: `${part.server ?? 'node1'}-${number}`, number, state: 'safe', server: 'node1', time: 0, ...part };
  });

export const idsOf = (orders: readonly OrderView[]): string[] => orders.map(({ id }) => id);

export const copyOn = (machine: string, orders: readonly OrderView[], part: Partial<CopyView> = {}): CopyView => ({
  id: machine,
  kind: 'mirror',
  machine,
  written: idsOf(orders),
  users: [],
  ...part,
});

export function ordersView(orders: readonly OrderView[], copies: readonly CopyView[]): OrdersView {
  const count = (state: OrderView['state']) => orders.filter((order) => order.state === state).length;
  return {
    customers: 'running',
    place: '/srv/orders',
    command: 'ls /srv/orders',
    copies,
    orders,
    attempts: [],
    costs: {
      waitedMs: 0,
      isWaiting: false,
      confirmed: orders.length - count('waiting') - count('unconfirmed'),
      archived: 0,
      refused: 0,
      atRisk: count('at-risk'),
      lost: count('lost'),
      unknown: count('unknown'),
    },
  };
}
