import type { CSSProperties, MouseEvent } from 'react';
import type { OrderView } from '../../../../views/orders/order-view';
import { useDrawing } from '../drawing';
import { type Box, sum } from '../layout/geometry';
import { labelOf, rangesOf } from './order-text';
import type { Batch } from './rows';
import { type Tiles, tileLabel, tilesOf } from './tiles';
import styles from './tiles.module.css';

const PITCH_MAX = 34;

/** Orders as tiles, stacked from the bottom. */
export function OrderTiles({ batches, box }: { batches: readonly Batch[]; box: Box }) {
  const grids = tilesOf(batches, useDrawing().view.orders?.orders ?? [], box);
  const pitch = Math.min(PITCH_MAX, Math.floor(box.height / sum(grids.map(({ rows }) => rows))));

  return (
    <div className={styles.stack} style={{ ...box, '--pitch': `${pitch}px` } as CSSProperties}>
      {grids.map((tiles) => (
        <BatchButton key={tiles.batch.key} tiles={tiles} />
      ))}
    </div>
  );
}

/** One button for all its tiles: they come and go with every order, and would take the focus with them. */
function BatchButton({ tiles: { batch, columns, piled, latest } }: { tiles: Tiles }) {
  const { view, scene, selectedOrder, selectOrder } = useDrawing();
  const { orders = [], copies = [] } = view.orders ?? {};
  const holder = batch.holder ?? '';

  // The survivor's newer orders stand out, as they would beside a copy that can be read.
  const isNew = ({ id }: OrderView) => copies.some(({ dormant }) => dormant && !dormant.includes(id));

  // Where two machines have written at once, each order since then has its writer's colour.
  const clash = Math.min(...orders.flatMap(({ loss, time }) => (loss?.how === 'overwritten' ? (time ?? []) : [])));
  const writerOf = ({ server = '', time = 0 }: OrderView) => (time >= clash ? scene.sides.get(server) : undefined);
  const overwriterOf = ({ loss, server }: OrderView) =>
    loss?.how === 'overwritten' && loss.machine !== server ? scene.sides.get(loss.machine) : undefined;

  const pile = batch.kind === 'lost' || batch.isElsewhere ? `−${piled}` : `+${piled}`;
  const labels = batch.isElsewhere ? [] : latest.map((order) => tileLabel(order, orders));
  const visibleText = [...(piled > 0 ? [pile] : []), ...labels].join(' ');

  function selectClicked({ target }: MouseEvent) {
    selectOrder((target as HTMLElement).dataset.order ?? batch.orders[0]?.id);
  }

  return (
    <button
      type="button"
      className={styles.batch}
      style={{ '--columns': columns } as CSSProperties}
      data-batch={batch.kind}
      data-hole={batch.isElsewhere}
      data-side={scene.sides.get(holder)}
      aria-label={`${batch.caption} (${rangesOf(batch.orders).join(', ')}) ${visibleText}`.trim()}
      aria-haspopup="dialog"
      title={batch.caption}
      onClick={selectClicked}
    >
      {piled > 0 && (
        <span className={styles.pile} data-new={batch.orders.slice(0, piled).every(isNew)}>
          {pile}
        </span>
      )}
      {latest.map((order) => (
        <span
          key={order.id}
          title={order.item && labelOf(order)}
          data-order={order.id}
          data-worded={tileLabel(order, orders) !== `${order.number}`}
          data-state={order.state}
          data-new={isNew(order)}
          data-side={writerOf(order)}
          data-overwriter={writerOf(order) && overwriterOf(order)}
          data-selected={order.id === selectedOrder}
        >
          {!batch.isElsewhere && tileLabel(order, orders)}
        </span>
      ))}
    </button>
  );
}
