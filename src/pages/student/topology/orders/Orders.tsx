import { lazy, memo, Suspense, useMemo, useRef, useState } from 'react';
import type { PublicView } from '../../../../engine/view';
import type { OrdersView } from '../../../../views/orders/order-view';
import { useMessages } from '../../../messages';
import { PauseIcon, PlayIcon } from '../../../shared/ui/icons';
import type { TopologyActions } from '../actions';
import { clamp, type Size } from '../layout/geometry';
import { Costs } from './Costs';
import { DiskRows } from './DiskRows';
import { orderMessages } from './messages';
import { OrderList } from './OrderList';
import { hasReusedNumbers } from './order-text';
import styles from './orders.module.css';
import { rowsOf } from './rows';
import { useDeliveries } from './use-deliveries';

const OrderCard = lazy(() => import('./OrderCard'));

const BESIDE_FROM = 760;
/** In a larger room than this, the shelf is enlarged as the racks are. */
const FAIR_ROOM = { beside: { width: 1040, height: 340 }, below: { width: 440, height: 620 } } as const;
const ZOOM_MAX = 2;
/** Beside the racks, the rows share the height that the heading, notes and costs leave. */
const HEIGHT = { rest: 190, caption: 25, line: 20 } as const;
const LINES_MAX = 4;

interface OrdersProps extends Pick<PublicView, 'orders' | 'canStartCustomers'>, Pick<TopologyActions, 'setCustomers'> {
  readonly epoch: number;
  /** The space that it shares with the racks. Without it, the orders are a list. */
  readonly room?: Size;
}

/** The shelf of disks under the racks or beside them, or an offer to start the customers. */
export default memo(function Orders({ orders, canStartCustomers, setCustomers, epoch, room }: OrdersProps) {
  const t = useMessages(orderMessages);
  const isRunning = orders?.customers === 'running';
  const toggle = (isRunning || canStartCustomers) && setCustomers && (
    <button type="button" className="quiet-button" onClick={() => setCustomers(!isRunning)}>
      {isRunning ? <PauseIcon /> : <PlayIcon />}
      {isRunning ? t.stop : t.start}
    </button>
  );
  const shelf = useRef<HTMLElement>(null);
  useDeliveries(shelf, orders?.attempts ?? []);

  const side = orders && room && room.width >= Math.max(BESIDE_FROM, 1.2 * room.height) ? 'beside' : 'below';
  const fair = FAIR_ROOM[side];
  const zoom = room ? clamp(Math.min(room.width / fair.width, room.height / fair.height), 1, ZOOM_MAX) : 1;
  const height = room && side === 'beside' ? room.height / zoom - HEIGHT.rest : 0;
  return (
    <section
      className={styles.shelf}
      ref={shelf}
      data-side={side}
      style={{ zoom: Math.floor(zoom * 10) / 10 }}
      aria-label={t.title}
    >
      <div className={styles.head}>
        <p>{orders ? <b title={orders.place}>{t.place(orders.place)}</b> : t.invitation}</p>
        {toggle}
      </div>
      {orders && <Contents view={orders} epoch={epoch} asList={!room} height={height} />}
    </section>
  );
});

interface ContentsProps {
  readonly view: OrdersView;
  readonly epoch: number;
  readonly asList: boolean;
  /** What the rows may grow to. */
  readonly height: number;
}

function Contents({ view, epoch, asList, height }: ContentsProps) {
  const t = useMessages(orderMessages);
  const rows = useMemo(() => rowsOf(view, t), [view, t]);
  const [selected, select] = useState<string>();
  const order = view.orders.find(({ id }) => id === selected);
  // An order that an undo has taken back must not open its card again when its id is reused.
  if (selected !== undefined && !order) select(undefined);

  const lines = clamp(Math.floor((height / rows.length - HEIGHT.caption) / HEIGHT.line), 1, LINES_MAX);
  const shown = new Set(rows.flatMap(({ batches }) => batches).flatMap(({ orders }) => orders));
  return (
    <>
      {asList ? (
        <OrderList rows={rows} select={select} />
      ) : (
        <DiskRows rows={rows} lines={lines} selected={selected} select={select} />
      )}
      {hasReusedNumbers([...shown]) && <p>{t.reusedNumbers}</p>}
      {view.costs.archived > 0 && <p>{t.archived(view.costs.archived)}</p>}
      {view.isBacklogFull && <p>{t.backlogFull}</p>}
      <p className={styles.unconfirmedNote}>{t.unconfirmedNote}</p>
      <Costs costs={view.costs} isStopped={view.customers === 'stopped'} />
      <Suspense>{order && <OrderCard view={view} rows={rows} order={order} epoch={epoch} select={select} />}</Suspense>
    </>
  );
}
