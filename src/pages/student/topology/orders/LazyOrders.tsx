import { lazy, Suspense } from 'react';
import type { PublicView } from '../../../../engine/view';
import type { TopologyActions } from '../actions';
import { recalledOutageMs } from '../client-text';
import type { OrdersProps } from './Orders';

const Orders = lazy(() => import('./Orders'));

interface LazyOrdersProps extends Pick<OrdersProps, 'level' | 'selected' | 'select'> {
  readonly view: PublicView;
  readonly actions: TopologyActions;
}

/** Downloads what goes with orders only for a world that has some. Elsewhere the search starts the customers. */
export function LazyOrders({ view, actions, ...drawn }: LazyOrdersProps) {
  const { orders, canStartCustomers, clock } = view;
  if (!orders) return null;
  return (
    <Suspense>
      <Orders
        orders={orders}
        canStartCustomers={canStartCustomers}
        setCustomers={actions.setCustomers}
        epoch={clock.epoch}
        toldMs={recalledOutageMs(view)}
        faultAt={view.account?.from}
        {...drawn}
      />
    </Suspense>
  );
}
