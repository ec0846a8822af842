import { textWidth } from '../../../text/width';

interface Label {
  readonly text: string | undefined;
  /** In CSS px from the start of the track. */
  readonly centre: number;
}

const FONT_SIZE = 14;
const GAP = 8;
/** How far a label may reach beyond either end of the track. */
const OVERHANG = 12;

const halfWidthOf = ({ text = '' }: Label) => textWidth(text, FONT_SIZE) / 2;

/** Keeps labels within a track, and leaves out each one that would overlap an earlier one. */
export function placeLabels(labels: readonly Label[], width: number): Label[] {
  const placed: Label[] = [];
  for (const label of labels) {
    const half = halfWidthOf(label);
    if (!label.text || 2 * half > width) continue;

    const centre = Math.max(half - OVERHANG, Math.min(width + OVERHANG - half, label.centre));
    const isFree = placed.every((other) => Math.abs(other.centre - centre) >= half + halfWidthOf(other) + GAP);
    if (isFree) placed.push({ text: label.text, centre });
  }
  return placed;
}
