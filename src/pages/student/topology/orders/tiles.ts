/** Fits any number of orders onto a disk, in CSS px. Widths are estimated, so that a new order forces no layout. */
import { textWidth } from '../../../../text/width';
import type { OrderView } from '../../../../views/orders/order-view';
import { clamp, type Size, sum } from '../layout/geometry';
import type { Batch } from './rows';

/** A batch as it is drawn: its latest orders one by one, after a pile of the older ones. */
export interface Tiles {
  readonly batch: Batch;
  readonly columns: number;
  readonly rows: number;
  readonly piled: number;
  readonly latest: readonly OrderView[];
}

/** These include the gap to the next tile. */
const TILE = { height: 25, widthMin: 36, padding: 13 } as const;
const FONT_SIZE = 14;

/** Where two orders have one number, only their items tell them apart. */
export function tileLabel(order: OrderView, all: readonly OrderView[]): string {
  const { number, item } = order;
  if (number === null) return item ?? '?';

  const isAmbiguous = item !== undefined && all.some((other) => other !== order && other.number === number);
  return isAmbiguous ? `${number}: ${item}` : `${number}`;
}

/** A lost order rather has its item cut short than disappear in a pile. */
function columnsOf({ kind, orders }: Batch, all: readonly OrderView[], width: number): number {
  const fitting = (labels: readonly string[]) => {
    const widths = labels.map((label) => textWidth(label, FONT_SIZE) + TILE.padding);
    return Math.max(1, Math.floor(width / Math.max(TILE.widthMin, ...widths)));
  };

  const whole = fitting(orders.map((order) => tileLabel(order, all)));
  if (kind !== 'lost') return whole;

  const shortened = fitting(orders.map((order) => tileLabel(order, all).replace(/:.*/, ': …')));
  return Math.max(whole, Math.min(orders.length, shortened));
}

/** Every batch gets a row. What differs gets the spare rows before the common past does. */
export function tilesOf(batches: readonly Batch[], all: readonly OrderView[], { width, height }: Size): Tiles[] {
  const grids = batches
    .filter(({ orders }) => orders.length > 0)
    .map((batch) => ({ batch, rows: 1, columns: columnsOf(batch, all, width) }));

  for (const grid of grids.toReversed()) {
    const spare = Math.floor(height / TILE.height) - sum(grids.map(({ rows }) => rows));
    grid.rows += clamp(spare, 0, Math.ceil(grid.batch.orders.length / grid.columns) - 1);
  }

  return grids.map((grid) => {
    const { orders } = grid.batch;
    const places = grid.rows * grid.columns;
    const piled = orders.length > places ? orders.length - places + 1 : 0;
    return { ...grid, piled, latest: orders.slice(piled) };
  });
}
