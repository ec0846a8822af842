import type { MachineState, MachineView, PublicView } from '../../../engine/views/view';
import { CHIP, type Stack, stackOn } from './chips';
import type { Band } from './outline';
import type { Point } from './point';
import { BESIDE, type Seat } from './seats';

/** Sizes of a card in CSS pixels: its face, in full and where there is little room, and its width at most. */
export const CARD = { face: 62, low: 24, wide: 164, widest: 196 } as const;

/** Its point is the middle of its face and all that is docked to it. */
export interface Card extends Point {
  readonly machine: MachineView;
  readonly width: number;
  readonly height: number;
  /** Height of the part above the chips. */
  readonly face: number;
  readonly state: MachineState;
  readonly isDc: boolean;
}

export interface StackedCard extends Card {
  readonly stack: Stack;
}

/** Room above and below a row of cards, for the outline around them; where it is scarce, and for words. */
const MARGIN = { usual: 12, close: 7, words: 17 } as const;

export interface Box {
  readonly width: number;
  readonly height: number;
  readonly isLow: boolean;
  /** Cards stand close, without words between them. */
  readonly isClose: boolean;
  /** A resource that stays in sight. */
  readonly first: string | null;
}

/** Places cards and what they run; gives the stacks as much room as they need, or as there is. */
export function placeCards(view: PublicView, rows: readonly (readonly Seat[])[], box: Box) {
  const { width, isLow, first } = box;
  const cell = Math.min(...rows.map((row) => width / row.length));
  const cardWidth = Math.min(cell - 2 * BESIDE, isLow ? CARD.widest : CARD.wide);
  const columns = cardWidth > CARD.wide ? 2 : 1;
  const face = isLow ? CARD.low : CARD.face;
  for (let room = box.height; ; room -= 6) {
    const stacks = rows.map((row) =>
      row.map(({ machine }) => stackOn(view.resources, machine.name, { width: cardWidth, columns, room, first })),
    );
    const tallest = stacks.map((row) => Math.max(...row.map((stack) => heightOf(stack, face))));
    const { bands, height } = bandsOf(rows, tallest, box);
    const isLeast = room <= 0 || stacks.flat().every((stack) => stack.height <= CHIP.height + CHIP.gap);
    if (height > box.height && !isLeast) continue;
    const cards = bands.flatMap((band, row) =>
      band.seats.map(({ machine }, column): StackedCard => {
        const stack = stacks[row]?.[column] ?? { chips: [], more: null, height: 0, isWhole: true };
        const own = heightOf(stack, face);
        return {
          machine,
          stack,
          width: cardWidth,
          height: own,
          face,
          state: machine.state,
          isDc: machine.cluster !== null && machine.cluster.dc === machine.cluster.nodeName,
          x: ((column + 0.5) * width) / band.seats.length,
          // Faces of a row stand in a line, whatever is docked below them.
          y: band.cardsTop + own / 2,
        };
      }),
    );
    return { cards, bands, height: Math.max(height, box.height) };
  }
}

const heightOf = (stack: Stack, face: number): number => face + stack.height + (stack.height > 0 ? 5 : 0);

/** Rows below each other; what room is left lies between them. */
function bandsOf(rows: readonly (readonly Seat[])[], tallest: readonly number[], box: Box) {
  const margin = box.isClose ? MARGIN.close : MARGIN.usual;
  /** An island of one row has its votes beside its cards; other islands have them between their rows. */
  const words = rows.map((row) => {
    const isAlone = ({ island }: Seat) =>
      island?.members.every((member) => row.some((seat) => seat.machine === member));
    return !box.isClose && row.some(isAlone) ? MARGIN.words : 0;
  });
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  const height = sum(tallest) + sum(words) + 2 * margin * rows.length;
  const free = Math.max(0, box.height - height);
  const between = rows.length > 1 ? free / (rows.length - 1) : 0;
  let top = 0;
  const bands = rows.map((seats, row): Band => {
    const isUpper = row < rows.length / 2;
    const isOuter = { first: row === 0, last: row === rows.length - 1 };
    const above = rows.length === 1 ? free / 2 : isOuter.first ? 0 : between / 2;
    const below = rows.length === 1 ? free / 2 : isOuter.last ? 0 : between / 2;
    const cardsTop = top + above + margin + (isUpper ? 0 : (words[row] ?? 0));
    const cardsBottom = cardsTop + (tallest[row] ?? 0);
    const bottom = cardsBottom + (isUpper ? (words[row] ?? 0) : 0) + margin + below;
    const band = { seats, top, bottom, cardsTop, cardsBottom };
    top = bottom;
    return band;
  });
  return { bands, height };
}
