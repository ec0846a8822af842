/** A stack in a row lies on its side: the devices at the right, where the wire leaves, and what rests on them to their left. */
import type { StackLayer } from '../../../../../views/storage/storage-view';
import { type Box, sum } from '../../layout/geometry';
import { linesFor } from '../../layout/pills';
import { rowsOf } from '../scene/stacks';
import { widthFor } from './label-room';
import type { Part } from './parts';
import { placeStack } from './stacks';

/** Layers that rest on each other nearly touch, and separate things stand well apart. */
const GAP = { joined: 2, apart: 10 } as const;
export const LINE_GAP = 3;
const PADDING = 8;

export interface SideStack {
  readonly width: number;
  readonly lines: number;
  /** `area` has its size. */
  place(area: Box, pitch: number): Part[];
}

type WidthOf = (layer: StackLayer) => number;

export const cellWidth = ({ name }: StackLayer): number => widthFor('layer', name) + PADDING;

export const cellAt = (layer: StackLayer, box: Box): Part => ({
  kind: 'layer',
  id: layer.id,
  layer,
  box: { ...box, height: box.height - LINE_GAP },
  isStub: false,
});

/** Nothing rests on anything, so they wrap like words. */
function separate(layers: readonly StackLayer[], room: number, widthOf: WidthOf): SideStack {
  const widths = layers.map((layer) => Math.min(room, widthOf(layer)));
  const lineOf = (at: number) => linesFor(widths.slice(0, at + 1), room, GAP.apart) - 1;
  const leftOf = (at: number) =>
    sum(widths.slice(0, at).flatMap((width, index) => (lineOf(index) === lineOf(at) ? width + GAP.apart : [])));

  return {
    width: Math.max(0, ...widths.map((width, at) => leftOf(at) + width)),
    lines: linesFor(widths, room, GAP.apart),
    place: ({ left, top }, pitch) =>
      layers.map((layer, at) =>
        cellAt(layer, {
          left: left + leftOf(at),
          top: top + lineOf(at) * pitch,
          width: widths[at] ?? 0,
          height: pitch,
        }),
      ),
  };
}

/** The lines that each layer spans: those of all that rests on it, and those of all that it rests on if that is several. */
function spansOf(levels: readonly (readonly StackLayer[])[]): Map<StackLayer, [first: number, end: number]> {
  const layers = levels.flat();
  const spans = new Map<StackLayer, [number, number]>();

  const visit = (layer: StackLayer, first: number): number => {
    const uppers = layers.filter((each) => each.below.includes(layer.id));
    const end = uppers.reduce((line, upper) => (spans.has(upper) ? line : visit(upper, line)), first);
    spans.set(layer, [first, Math.max(end, first + 1)]);
    return Math.max(end, first + 1);
  };
  (levels[0] ?? []).reduce((line, layer) => visit(layer, line), 0);

  for (const [layer, span] of spans) {
    const ends = layers.flatMap((each) => (layer.below.includes(each.id) ? (spans.get(each)?.[1] ?? []) : []));
    const level = levels.find((each) => each.includes(layer)) ?? [];
    if (ends.length > 1 && level.length === 1) span[1] = Math.max(span[1], ...ends);
  }
  return spans;
}

export function sideStackOf(layers: readonly StackLayer[], room: number, widthOf: WidthOf): SideStack {
  const levels = rowsOf(layers);
  if (levels.length <= 1) return separate(layers, room, widthOf);

  const widths = levels.map((level) => Math.max(...level.map(widthOf)));
  const width = sum(widths) + GAP.joined * (levels.length - 1);
  // Too long to lie on its side, it stands upright.
  if (width > room)
    return {
      width: room,
      lines: levels.length,
      place: (area, pitch) => placeStack(levels, { ...area, top: area.top - LINE_GAP }, pitch, () => false),
    };

  const spans = spansOf(levels);
  const place = ({ left, top }: Box, pitch: number) =>
    levels.flatMap((level, at) =>
      level.map((layer) => {
        const [first, end] = spans.get(layer) ?? [0, 1];
        return cellAt(layer, {
          left: left + width - sum(widths.slice(0, at + 1)) - at * GAP.joined,
          top: top + first * pitch,
          width: widths[at] ?? 0,
          height: (end - first) * pitch,
        });
      }),
    );
  return { width, lines: Math.max(...[...spans.values()].map(([, end]) => end)), place };
}
