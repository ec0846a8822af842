import type { MouseEvent } from 'react';
import { useMessages } from '../../../messages';
import { useSize } from '../../../shared/ui/use-size';
import styles from './disk-rows.module.css';
import { orderMessages } from './messages';
import { labelOf } from './order-text';
import type { Batch, Row } from './rows';
import { batchWidths, tilesOf } from './tiles';

/** The outline and the details of each row's picture. */
const PICTURES: Record<Row['kind'], readonly [string, string]> = {
  disk: ['M1 4.5a9 3.5 0 0 1 18 0v13a9 3.5 0 0 1-18 0z', 'M1 4.5a9 3.5 0 0 0 18 0M1 11a9 3.5 0 0 0 18 0'],
  memory: ['M1 5h18v10H1z', 'M5 8v4M10 8v4M15 8v4M3 15v3M6.5 15v3M10 15v3M13.5 15v3M17 15v3'],
  lost: ['M3 5h14l-1.5 16h-11z', 'M1 5h18M7 5V2h6v3M7.5 10.5l5 5M12.5 10.5l-5 5'],
  unknown: ['M1 11a9 9 0 0 1 18 0 9 9 0 0 1-18 0z', 'M7 9a3 3 0 1 1 4.5 2.5Q10 12 10 13.5M10 16v.2'],
};

const NAME_WIDTH = 83;
const BORDERS = 2;

interface SharedProps {
  /** How many lines of tiles a batch may grow to. The common past keeps to one. */
  readonly lines: number;
  readonly selected: string | undefined;
  select(order: string): void;
}

/** The disks, one above the other, each with the orders that it holds. */
export function DiskRows({ rows, ...shared }: SharedProps & { rows: readonly Row[] }) {
  const t = useMessages(orderMessages).row;
  const [list, { width }] = useSize<HTMLUListElement>();
  const widths = batchWidths(rows, Math.max(0, width - NAME_WIDTH - BORDERS));
  return (
    <ul className={styles.rows} ref={list}>
      {rows.map((row) => (
        <li
          key={row.key}
          className={styles.row}
          data-row={row.unreadable ? 'unreadable' : row.kind}
          data-damaged={row.isDamaged}
        >
          <RowName row={row} />
          <div className={styles.contents}>
            {row.batches.length === 0 && <p>{row.unreadable ?? t.empty}</p>}
            {row.batches.map((batch) => (
              <BatchButton key={batch.key} batch={batch} width={widths.get(batch) ?? 0} {...shared} />
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}

function RowName({ row: { kind, name, subtitle, comparison } }: { row: Row }) {
  const t = useMessages(orderMessages).row;
  const [outline, details] = PICTURES[kind];
  return (
    <div className={styles.name} style={{ width: NAME_WIDTH }}>
      <svg className={styles.picture} viewBox="0 0 20 22" aria-hidden="true">
        <path d={outline} />
        <path d={details} fill="none" />
      </svg>
      <span>
        <b>{name}</b> {subtitle}
      </span>
      {comparison && (
        <svg className={styles.comparison} data-comparison={comparison} viewBox="0 0 16 16" role="img">
          <title>{t[comparison]}</title>
          <path d={comparison === 'same' ? 'M4 6h8M4 10h8' : 'M4 6h8M4 10h8M10 3.5l-4 9'} />
        </svg>
      )}
    </div>
  );
}

/** One button for all its tiles: they come and go with every order, and would take the focus with them. */
function BatchButton({ batch, width, lines, selected, select }: SharedProps & { batch: Batch; width: number }) {
  const t = useMessages(orderMessages);
  const { pile, latest } = tilesOf(batch.orders, width, t, batch.kind === 'common' ? 1 : lines);
  const piled = batch.orders.length - latest.length;

  function selectClicked({ target }: MouseEvent) {
    const order = (target as HTMLElement).dataset.order ?? batch.orders[0]?.id;
    if (order !== undefined) select(order);
  }

  return (
    <button
      type="button"
      className={styles.batch}
      style={{ width }}
      data-batch={batch.kind}
      data-branch={batch.branch}
      aria-haspopup="dialog"
      aria-disabled={batch.orders.length === 0}
      onClick={selectClicked}
    >
      <span>{batch.caption}</span>
      <span className={styles.tiles}>
        {pile && <span className={piled > 1 ? styles.pile : styles.tile}>{pile}</span>}
        {latest.map((order) => (
          <span
            key={order.id}
            className={styles.tile}
            data-order={order.id}
            data-state={order.state}
            data-selected={order.id === selected}
          >
            {labelOf(order)}
          </span>
        ))}
      </span>
    </button>
  );
}
