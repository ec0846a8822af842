import type { MachineState, MachineView, PublicView } from '../../../engine/views/view';
import { CHIP, type Stack, stackOn } from './chips';
import { CARD_MARGIN, type Cell } from './grid';
import type { Band } from './outline';
import type { Point } from './point';

/** Card sizes in CSS px: header height (normal and compact) and maximum width (normal and compact). */
export const CARD = { header: 62, compactHeader: 24, wide: 164, widest: 196 } as const;

/** A machine in the topology. `x` and `y` are the centre of the header and its chips together. */
export interface Card extends Point {
  readonly machine: MachineView;
  readonly width: number;
  readonly height: number;
  /** Height of the header above the chips. */
  readonly header: number;
  readonly state: MachineState;
  readonly isDc: boolean;
}

export interface StackedCard extends Card {
  readonly stack: Stack;
}

/** Vertical space around a row of cards for the partition outline: normal, dense, and extra for the vote label. */
const MARGIN = { normal: 12, dense: 7, label: 17 } as const;

export interface Box {
  readonly width: number;
  readonly height: number;
  readonly isCompact: boolean;
  /** Rows are packed tightly, without vote labels between them. */
  readonly isDense: boolean;
  /** A resource that must stay visible. */
  readonly pinned: string | null;
}

/**
 * Positions the cards and their chips, shrinking the chip stacks until everything fits or they can't shrink further.
 */
export function placeCards(view: PublicView, rows: readonly (readonly Cell[])[], box: Box) {
  const { width, isCompact, pinned } = box;
  const cell = Math.min(...rows.map((row) => width / row.length));
  const cardWidth = Math.min(cell - 2 * CARD_MARGIN, isCompact ? CARD.widest : CARD.wide);
  const columns = cardWidth > CARD.wide ? 2 : 1;
  const header = isCompact ? CARD.compactHeader : CARD.header;
  for (let maxHeight = box.height; ; maxHeight -= 6) {
    const stacks = rows.map((row) =>
      row.map(({ machine }) =>
        stackOn(view.resources, machine.name, { width: cardWidth, columns, room: maxHeight, pinned }),
      ),
    );
    const tallest = stacks.map((row) => Math.max(...row.map((stack) => heightOf(stack, header))));
    const { bands, height } = bandsOf(rows, tallest, box);
    const isMinimal = maxHeight <= 0 || stacks.flat().every((stack) => stack.height <= CHIP.height + CHIP.gap);
    if (height > box.height && !isMinimal) continue;
    const cards = bands.flatMap((band, row) =>
      band.cells.map(({ machine }, column): StackedCard => {
        const stack = stacks[row]?.[column] ?? { chips: [], more: null, height: 0, isComplete: true };
        const cardHeight = heightOf(stack, header);
        return {
          machine,
          stack,
          width: cardWidth,
          height: cardHeight,
          header,
          state: machine.state,
          isDc: machine.cluster !== null && machine.cluster.dc === machine.cluster.nodeName,
          x: ((column + 0.5) * width) / band.cells.length,
          // Align the headers in a row, regardless of how many chips are below them.
          y: band.cardsTop + cardHeight / 2,
        };
      }),
    );
    return { cards, bands, height: Math.max(height, box.height) };
  }
}

const heightOf = (stack: Stack, header: number): number => header + stack.height + (stack.height > 0 ? 5 : 0);

/** Stacks the rows vertically and distributes the spare height between them. */
function bandsOf(rows: readonly (readonly Cell[])[], tallest: readonly number[], box: Box) {
  const margin = box.isDense ? MARGIN.dense : MARGIN.normal;
  /** A partition within one row needs extra space for its vote label. Others have the label between their rows. */
  const labelHeights = rows.map((row) => {
    const fitsInRow = ({ partition }: Cell) =>
      partition?.members.every((member) => row.some((cell) => cell.machine === member));
    return !box.isDense && row.some(fitsInRow) ? MARGIN.label : 0;
  });
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  const height = sum(tallest) + sum(labelHeights) + 2 * margin * rows.length;
  const free = Math.max(0, box.height - height);
  const between = rows.length > 1 ? free / (rows.length - 1) : 0;
  let top = 0;
  const bands = rows.map((cells, row): Band => {
    const isUpper = row < rows.length / 2;
    const isOuter = { first: row === 0, last: row === rows.length - 1 };
    const above = rows.length === 1 ? free / 2 : isOuter.first ? 0 : between / 2;
    const below = rows.length === 1 ? free / 2 : isOuter.last ? 0 : between / 2;
    const cardsTop = top + above + margin + (isUpper ? 0 : (labelHeights[row] ?? 0));
    const cardsBottom = cardsTop + (tallest[row] ?? 0);
    const bottom = cardsBottom + (isUpper ? (labelHeights[row] ?? 0) : 0) + margin + below;
    const band = { cells, top, bottom, cardsTop, cardsBottom };
    top = bottom;
    return band;
  });
  return { bands, height };
}
