/** Shares the height of one rack among its equipment. */
import type { Equipment, Section } from './equipment';
import { clamp, type Size, sum } from './geometry';
import { panelHeight } from './ports';

/** The line of a partition's votes, or of a site's name. */
export const HEADING_HEIGHT = 22;

/** At `min` only the name and what is wrong fit, and at `fair` a few resources too. */
const HEIGHTS: Record<Equipment['kind'], { min: number; fair: number; max: number }> = {
  node: { min: 21, fair: 70, max: 164 },
  array: { min: 46, fair: 58, max: 124 },
  witness: { min: 26, fair: 46, max: 76 },
  spare: { min: 21, fair: 26, max: 56 },
};
/** Two outlines and the votes of the lower one, since a cluster may split between any two nodes. */
const PARTITION_GAP = HEADING_HEIGHT + 7;
/** In a wide rack the same contents need only a share of the height. */
const WIDE = { from: 500, share: 0.58 } as const;
const GAP = 4;
const CROWDED_ABOVE = 10;
const SECTION_GAP = 10;
/** Between the cabinets of two sites. */
export const SITE_GAP = 15;

export interface Stack {
  /** Between any two nodes there is room for a partition's votes. */
  readonly isSpaced: boolean;
  readonly slots: readonly { readonly equipment: Equipment; readonly top: number; readonly height: number }[];
  /** Where each section begins that stands apart. */
  readonly siteTops: readonly number[];
  readonly height: number;
}

/** From the equipment above, or from the switches, to a site's cabinet. */
const siteMargin = (index: number) => (index === 0 ? 2 * GAP : GAP + SITE_GAP);

/** The space above each piece of equipment. */
function gapsOf(sections: readonly Section[], hasTitles: boolean, isSpaced: boolean): number[] {
  return sections.flatMap(({ kind, equipment, isApart }, index) => {
    const isOutlined = kind === 'cluster' || kind === 'planned';
    const headings = Number(isOutlined) + Number(hasTitles && kind === 'cluster');
    const spaced = kind === 'support' ? 2 * GAP : PARTITION_GAP;
    const tight = equipment.length > CROWDED_ABOVE ? GAP / 2 : GAP;
    const above = isApart ? siteMargin(index) + GAP / 2 : index === 0 ? GAP : SECTION_GAP;
    const first = above + headings * HEADING_HEIGHT;
    return equipment.map((_, at) => (at === 0 ? first : isSpaced ? spaced : tight));
  });
}

/** The stack is higher than `height` only if it doesn't fit at its least. */
export function stackOf(
  sections: readonly Section[],
  { width, height }: Size,
  hasTitles: boolean,
  networks: readonly string[],
): Stack {
  const all = sections.flatMap(({ equipment }) => equipment);
  type Level = keyof typeof HEIGHTS.node;
  const heightAt = (level: Level, equipment: Equipment) =>
    Math.max(HEIGHTS[equipment.kind][level], panelHeight(equipment, networks, level));
  const totalAt = (level: Level) => sum(all.map((each) => heightAt(level, each)));

  const wanted = width >= WIDE.from ? Math.max(totalAt('min'), WIDE.share * totalAt('fair')) : totalAt('fair');
  const isSpaced = wanted + sum(gapsOf(sections, hasTitles, true)) <= height;
  const gaps = gapsOf(sections, hasTitles, isSpaced);
  const free = height - sum(gaps);
  const low = free < totalAt('fair') ? 'min' : 'fair';
  const high = low === 'min' ? 'fair' : 'max';
  const share = clamp((free - totalAt(low)) / Math.max(1, totalAt(high) - totalAt(low)), 0, 1);

  let bottom = 0;
  const slots = all.map((equipment, at) => {
    const top = bottom + (gaps[at] ?? 0);
    const least = heightAt(low, equipment);
    bottom = top + least + Math.floor(share * (heightAt(high, equipment) - least));
    return { equipment, top, height: bottom - top };
  });
  const siteTops = sections.flatMap(({ equipment: [first], isApart }, index) => {
    const above = slots[slots.findIndex(({ equipment }) => equipment === first) - 1];
    return isApart ? (above ? above.top + above.height : 0) + siteMargin(index) : [];
  });
  return { isSpaced, slots, siteTops, height: bottom };
}
