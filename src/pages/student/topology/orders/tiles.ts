/** Fits any number of orders into a row, in CSS px. Widths are estimated, so that a new order forces no layout. */
import type { OrderView } from '../../../../views/orders/order-view';
import { sum } from '../layout/geometry';
import type { OrderMessages } from './messages';
import { labelOf, rangesOf } from './order-text';
import type { Batch, Row } from './rows';

/** A batch as it is drawn: its latest orders one by one, after a pile of the older ones. */
export interface Tiles {
  readonly pile?: string;
  readonly latest: readonly OrderView[];
}

const LETTER = { tile: 8, caption: 6.6, hangul: 11 } as const;
/** These include the gap to the next one. */
const TILE = { padding: 12, min: 24, max: 112 } as const;
const PILE_PADDING = 18;
const BATCH_PADDING = 12;
const TILES_MAX = 40;

const textWidth = (text: string, letter: number) =>
  Math.ceil(sum([...text].map((each) => (/\p{Script=Hangul}/u.test(each) ? LETTER.hangul : letter))));

const tileWidth = (order: OrderView) =>
  Math.min(TILE.max, Math.max(TILE.min, textWidth(labelOf(order), LETTER.tile) + TILE.padding));

/** Room for the caption, and for one pile of all its orders. */
function leastWidth({ caption, orders }: Batch): number {
  const range = `${orders[0]?.number ?? ''}–${orders.at(-1)?.number ?? ''}`;
  return Math.max(textWidth(caption, LETTER.caption), textWidth(range, LETTER.tile) + PILE_PADDING) + BATCH_PADDING;
}

const fullWidth = (batch: Batch) =>
  Math.max(leastWidth(batch), sum(batch.orders.slice(-TILES_MAX).map(tileWidth)) + BATCH_PADDING);

/** A range would claim numbers that a pile with gaps doesn't have. */
function pileLabel(orders: readonly OrderView[], counted: (count: number) => string): string {
  const ranges = rangesOf(orders);
  return ranges.length === 1 ? ranges.join() : counted(orders.length);
}

function linesOf(widths: readonly number[], lineWidth: number): number {
  let lines = 1;
  let used = 0;
  for (const width of widths) {
    const wraps = used + width > lineWidth;
    if (wraps) lines++;
    used = wraps ? width : used + width;
  }
  return lines;
}

export function tilesOf(orders: readonly OrderView[], width: number, t: OrderMessages, lines = 1): Tiles {
  const widths = orders.slice(-TILES_MAX).map(tileWidth);
  const fits = (parts: readonly number[]) => linesOf(parts, width - BATCH_PADDING) <= lines;
  if (orders.length <= 1 || (orders.length <= TILES_MAX && fits(widths))) return { latest: orders };

  let pileWidth = 0;
  for (;;) {
    while (widths.length > 0 && !fits([pileWidth, ...widths])) widths.shift();

    const piled = orders.length - widths.length;
    const pile = pileLabel(orders.slice(0, piled), widths.length > 0 ? t.more : t.row.count);
    pileWidth = textWidth(pile, LETTER.tile) + PILE_PADDING;
    if (widths.length === 0 || fits([pileWidth, ...widths])) return { pile, latest: orders.slice(piled) };
  }
}

/** The common past is equally wide in all rows, so that the copies part at one line. It gives way as they grow apart. */
export function batchWidths(rows: readonly Row[], width: number): Map<Batch, number> {
  const othersOf = ({ batches }: Row) => batches.filter(({ kind }) => kind !== 'common');
  const common = rows.flatMap(({ batches }) => batches).find(({ kind }) => kind === 'common');
  const apart = Math.max(0, ...rows.map((row) => (row.kind === 'disk' ? sum(othersOf(row).map(fullWidth)) : 0)));
  const least = common ? Math.min(leastWidth(common), width / 2) : 0;
  const commonWidth = common ? Math.min(fullWidth(common), Math.max(least, width - apart)) : 0;

  const widths = new Map<Batch, number>();
  for (const row of rows) {
    const room = row.kind === 'disk' ? width - commonWidth : width;
    const needed = sum(othersOf(row).map(leastWidth));
    for (const batch of row.batches) {
      const share = (room * leastWidth(batch)) / needed;
      if (batch.kind === 'common') widths.set(batch, commonWidth);
      else widths.set(batch, row.kind === 'disk' ? Math.min(share, fullWidth(batch)) : share);
    }
  }
  return widths;
}
