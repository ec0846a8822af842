import { Fragment, type KeyboardEvent, useEffect, useRef } from 'react';
import type { OrdersView, OrderView } from '../../../../views/orders/order-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { Glyph } from '../Glyph';
import { orderMessages } from './messages';
import styles from './order-card.module.css';
import { factsOf } from './order-facts';
import { labelOf, rangesOf } from './order-text';
import type { Row } from './rows';

interface OrderCardProps {
  readonly view: OrdersView;
  readonly rows: readonly Row[];
  readonly order: OrderView;
  readonly epoch: number;
  select(order: string | undefined): void;
}

/** The story of one order. Its menu reaches the others of its batch, including those in the pile. */
export default function OrderCard({ view, rows, order, epoch, select }: OrderCardProps) {
  const { app } = useMessages();
  const t = useMessages(orderMessages);
  const language = useSettings((settings) => settings.language);
  const menu = useRef<HTMLSelectElement>(null);
  const opener = useRef(document.activeElement);
  useEffect(() => menu.current?.focus(), []);

  function close() {
    if (opener.current instanceof HTMLElement) opener.current.focus();
    select(undefined);
  }

  function closeOnEscape(event: KeyboardEvent) {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  }

  const batch = rows.flatMap(({ batches }) => batches).find(({ orders }) => orders.includes(order));
  const alike = batch?.orders ?? [order];
  const facts = [...factsOf(view, order, epoch, language), { name: t.card.check, text: view.command, isCommand: true }];
  const others = alike.filter((each) => each !== order && each.state === order.state);
  if (others.length > 0) facts.push({ name: t.card.alike, text: rangesOf(others).join(', ') });

  return (
    <div className={styles.card} role="dialog" aria-label={t.card.order} onKeyDown={closeOnEscape}>
      <div className={styles.head}>
        <label>
          {t.card.order}{' '}
          <select ref={menu} value={order.id} onChange={({ target }) => select(target.value)}>
            {alike.map((each) => (
              <option key={each.id} value={each.id}>
                {labelOf(each)}
              </option>
            ))}
          </select>
        </label>
        <strong data-state={order.state}>{t.state[order.state]}</strong>
        <button type="button" className="icon-button" aria-label={app.close} onClick={close}>
          <Glyph name="cross" />
        </button>
      </div>
      <dl>
        {facts.map(({ name, text, isCommand }) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{isCommand ? <code>{text}</code> : text}</dd>
          </Fragment>
        ))}
      </dl>
    </div>
  );
}
