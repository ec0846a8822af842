interface Label {
  readonly text: string | undefined;
  /** In CSS px from the start of the track. */
  readonly centre: number;
}

/** At 14 px. Measuring each label would force a layout with every frame. */
const LETTER_WIDTH = { latin: 7, hangul: 13 };
const GAP = 8;
/** How far a label may reach beyond either end of the track. */
const OVERHANG = 12;

function halfWidthOf({ text = '' }: Label): number {
  const hangul = text.match(/\p{Script=Hangul}/gu)?.length ?? 0;
  return (hangul * LETTER_WIDTH.hangul + (text.length - hangul) * LETTER_WIDTH.latin) / 2;
}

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
