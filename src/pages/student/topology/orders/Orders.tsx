import { lazy, memo, Suspense, useMemo, useState } from 'react';
import type { PublicView } from '../../../../engine/view';
import type { OrdersView } from '../../../../views/orders/order-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { PauseIcon, PlayIcon } from '../../../shared/ui/icons';
import type { TopologyActions } from '../actions';
import { costSentences } from './cost-text';
import { wasLostBefore } from './earlier-losses';
import { orderMessages } from './messages';
import { OrderList } from './OrderList';
import { hasReusedNumbers } from './order-text';
import styles from './orders.module.css';
import { type Row, rowsOf } from './rows';

const OrderCard = lazy(() => import('./OrderCard'));

export interface OrdersProps
  extends Pick<PublicView, 'orders' | 'canStartCustomers'>,
    Pick<TopologyActions, 'setCustomers'> {
  readonly epoch: number;
  /** The length of an outage that is told elsewhere. */
  readonly toldMs?: number;
  /** When the latest fault began. */
  readonly faultAt?: number;
  /** That of the drawing above, which has the orders themselves. Without one, they are listed here. */
  readonly level?: 'overview' | 'details';
  /** The order that is selected in the drawing. */
  readonly selected?: string;
  select?(order: string | undefined): void;
}

/** What goes with the orders: the customers' switch, what faults have cost, and the facts of the selected one. */
export default memo(function Orders({ orders, canStartCustomers, setCustomers, epoch, level, ...drawn }: OrdersProps) {
  const t = useMessages(orderMessages);
  const rows = useMemo(() => (orders ? rowsOf(orders, t) : []), [orders, t]);
  const [listed, selectListed] = useState<string>();
  const { selected = listed, select = selectListed } = drawn;
  const order = orders?.orders.find(({ id }) => id === selected);
  // An order that an undo has taken back must not open its card again when its id is reused.
  if (listed !== undefined && !order) selectListed(undefined);

  const isRunning = orders?.customers === 'running';
  const isBrief = level === 'overview';
  const hasSwitch = (isRunning || canStartCustomers) && setCustomers;
  const lostEarlier = orders?.orders.filter((each) => wasLostBefore(each, drawn.faultAt)).length ?? 0;
  const archived = orders?.costs.archived ?? 0;
  if (isBrief && !hasSwitch && !order && lostEarlier + archived === 0) return null;

  return (
    <section className={styles.orders} data-level={level} aria-label={level ? t.customers : t.title}>
      <div className={styles.head}>
        {orders && !isBrief && (
          <p>
            <b title={orders.place}>{t.place(orders.place)}</b>
          </p>
        )}
        {hasSwitch && (
          <button type="button" className="quiet-button" onClick={() => setCustomers(!isRunning)}>
            {isRunning ? <PauseIcon /> : <PlayIcon />}
            {isRunning ? t.stop : t.start}
          </button>
        )}
      </div>
      {orders && !level && <OrderList rows={rows} select={select} />}
      {level === 'details' && rows.length > 1 && <Tally rows={rows} />}
      {orders && !isBrief && <Summary view={orders} toldMs={drawn.toldMs} />}
      {lostEarlier > 0 && <p>{t.lostEarlier(lostEarlier)}</p>}
      {archived > 0 && <p>{t.archived(archived)}</p>}
      {orders?.isBacklogFull && <p>{t.backlogFull}</p>}
      <Suspense>
        {orders && order && <OrderCard view={orders} rows={rows} order={order} epoch={epoch} select={select} />}
      </Suspense>
    </section>
  );
});

/** What the tiles on each disk add up to. */
function Tally({ rows }: { rows: readonly Row[] }) {
  return rows.map(({ key, name, unreadable, batches }) => (
    <p key={key}>
      <b>{name}</b> {unreadable ?? batches.map(({ caption }) => caption).join(' · ')}
    </p>
  ));
}

function Summary({ view, toldMs }: { view: OrdersView; toldMs?: number }) {
  const t = useMessages(orderMessages);
  const language = useSettings((settings) => settings.language);
  const written = new Set(view.copies.flatMap((copy) => copy.written));
  const shown = view.orders.filter(({ id, state }) => written.has(id) || state === 'lost');

  const notes = [
    hasReusedNumbers(shown) && t.reusedNumbers,
    shown.some(({ state }) => state === 'unconfirmed') && t.unconfirmedNote,
  ];
  return <p>{[...costSentences(view, language, toldMs), ...notes].filter(Boolean).join(' ')}</p>;
}
