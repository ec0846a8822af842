import { useMessages } from '../../../messages';
import { orderMessages } from './messages';
import { isConfirmed, rangesOf } from './order-text';
import styles from './orders.module.css';
import type { Batch, Row } from './rows';

/** The disks as text, with every order's number. */
export function OrderList({ rows, select }: { rows: readonly Row[]; select(order: string | undefined): void }) {
  const t = useMessages(orderMessages);

  function numbersOf({ orders }: Batch): string {
    const all = rangesOf(orders).join(', ');
    const unconfirmed = rangesOf(orders.filter((order) => !isConfirmed(order))).join(', ');
    return unconfirmed ? `${all} (${t.state.unconfirmed}: ${unconfirmed})` : all;
  }

  return (
    <ul className={styles.list}>
      {rows.map(({ key, name, subtitle, unreadable, batches }) => (
        <li key={key}>
          <b>{name}</b> {subtitle}
          <ul>
            {batches.length === 0 && <li>{unreadable ?? t.row.empty}</li>}
            {batches.map((batch) => (
              <li key={batch.key}>
                <button
                  type="button"
                  className="quiet-button"
                  aria-haspopup="dialog"
                  aria-disabled={batch.orders.length === 0}
                  onClick={() => select(batch.orders[0]?.id)}
                >
                  {batch.caption}
                </button>{' '}
                {numbersOf(batch)}
              </li>
            ))}
          </ul>
        </li>
      ))}
    </ul>
  );
}
