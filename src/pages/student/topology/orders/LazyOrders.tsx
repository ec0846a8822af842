import { lazy, Suspense } from 'react';
import type { PublicView } from '../../../../engine/view';
import type { TopologyActions } from '../actions';
import type { Size } from '../layout/geometry';

const Orders = lazy(() => import('./Orders'));

/** Downloads the drawing of orders only for a world that has some, or could take some. */
export function LazyOrders({ view, actions, room }: { view: PublicView; actions: TopologyActions; room?: Size }) {
  const { orders, canStartCustomers, clock } = view;
  if (!orders && !(canStartCustomers && actions.setCustomers)) return null;
  return (
    <Suspense>
      <Orders
        orders={orders}
        canStartCustomers={canStartCustomers}
        setCustomers={actions.setCustomers}
        epoch={clock.epoch}
        room={room}
      />
    </Suspense>
  );
}
