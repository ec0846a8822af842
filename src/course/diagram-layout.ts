import type { Language } from '../text/translated';
import { textWidth } from '../text/width';
import type { Diagram, Label } from './schema';

/** The drawing is this many units wide and scales with the panel. At a phone's width one unit is about a pixel. */
export const WIDTH = 340;
export const FONT_SIZE = 12;
export const LINE_HEIGHT = 15;
const PADDING = 6;
const ROW_GAP = { empty: 10, linked: 26, labelled: 42 };
const COLUMN_GAP = { empty: 8, linked: 28, labelled: 76 };

type Link = Diagram['links'][number];

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PlacedBox extends Point {
  readonly id: string;
  readonly row: number;
  readonly width: number;
  readonly height: number;
  readonly tone: string | undefined;
  readonly lines: readonly { text: string; isTitle: boolean }[];
}

export interface PlacedLink {
  readonly id: string;
  readonly style: Link['style'];
  readonly start: Point;
  readonly end: Point;
  /** The label's lines, and the centre of the first. */
  readonly lines: readonly string[];
  readonly label: Point;
}

export const labelText = (label: Label | undefined, language: Language) =>
  typeof label === 'object' ? label[language] : (label ?? '');

export const labelWidth = (text: string): number => textWidth(text, FONT_SIZE);

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && labelWidth(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

const gapFor = (links: readonly Link[], gaps: typeof ROW_GAP) =>
  links.some(({ text }) => text) ? gaps.labelled : links.length > 0 ? gaps.linked : gaps.empty;

/** Places the rows from top to bottom. The boxes of a row share its width equally. */
export function layoutDiagram({ rows, links }: Diagram, language: Language) {
  const rowOf = (id: string) => rows.findIndex((row) => row.some((box) => box?.id === id));
  const linksBetween = (upper: number, lower: number) =>
    links.filter(
      ({ from, to }) => Math.min(rowOf(from), rowOf(to)) === upper && Math.max(rowOf(from), rowOf(to)) === lower,
    );
  const boxes: PlacedBox[] = [];
  let y = 0;
  for (const [row, cells] of rows.entries()) {
    if (row > 0) y += gapFor(linksBetween(row - 1, row), ROW_GAP);
    const gap = gapFor(linksBetween(row, row), COLUMN_GAP);
    const width = (WIDTH - gap * (cells.length - 1)) / cells.length;
    const texts = cells.map((cell) =>
      labelText(cell?.text, language)
        .split('\n')
        .flatMap((part, at) => wrap(part, width - 2 * PADDING).map((text) => ({ text, isTitle: at === 0 }))),
    );
    const height = Math.max(...texts.map(({ length }) => length)) * LINE_HEIGHT + 2 * PADDING;
    for (const [at, cell] of cells.entries()) {
      const lines = texts[at] ?? [];
      if (cell) boxes.push({ id: cell.id, tone: cell.tone, row, x: at * (width + gap), y, width, height, lines });
    }
    y += height;
  }
  return { height: y, boxes, links: links.map((link) => placeLink(link, boxes, language)) };
}

function placeLink({ from, to, style, text }: Link, boxes: readonly PlacedBox[], language: Language): PlacedLink {
  const [source, target] = [from, to].map((id) => boxes.find((box) => box.id === id));
  if (!source || !target || Math.abs(source.row - target.row) > 1)
    throw new Error(`the link from "${from}" to "${to}" needs two boxes in the same or in adjacent rows`);
  const isSideways = source.row === target.row;
  const [start, end] = isSideways ? sidewaysEnds(source, target) : verticalEnds(source, target);
  const lines = wrap(labelText(text, language), isSideways ? COLUMN_GAP.labelled - PADDING : WIDTH);
  // A sideways label stands above its line, since the line is too short to pass behind it.
  const rise = isSideways ? lines.length * LINE_HEIGHT - PADDING + 2 : 0;
  const label = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 - rise };
  return { id: `${from} ${to}`, style, start, end, lines, label };
}

function sidewaysEnds(source: PlacedBox, target: PlacedBox): [Point, Point] {
  const y = source.y + source.height * 0.62;
  return source.x < target.x
    ? [
        { x: source.x + source.width, y },
        { x: target.x, y },
      ]
    : [
        { x: source.x, y },
        { x: target.x + target.width, y },
      ];
}

/** The line is upright where the narrower box is within the span of the wider one, and slanted otherwise. */
function verticalEnds(source: PlacedBox, target: PlacedBox): [Point, Point] {
  const centreOf = ({ x, width }: PlacedBox) => x + width / 2;
  const endAt = (box: PlacedBox, other: PlacedBox): Point => {
    const spans = box.width > other.width && Math.abs(centreOf(box) - centreOf(other)) < box.width / 2 - PADDING;
    return { x: centreOf(spans ? other : box), y: box.y < other.y ? box.y + box.height : box.y };
  };
  return [endAt(source, target), endAt(target, source)];
}
