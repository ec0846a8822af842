import type { Section } from '../scene/equipment';
import type { Scene } from '../scene/scene';
import { HEADING } from './arrangement';
import { type Box, grown, spanning } from './geometry';
import { type Layout, unitsIn } from './layout';
import { INSET } from './site-map';

/** What a section's machines take up. A cluster's ground also holds its title and its votes. */
export function groundOf(layout: Layout, scene: Scene, section: Section): Box | undefined {
  const units = unitsIn(layout, section);
  const [first] = units;
  if (!first) return undefined;

  const box = spanning(first.box, (units.at(-1) ?? first).box);
  if (section.kind !== 'cluster') return box;

  const headings = (scene.hasVotes ? 2 : 1) * HEADING;
  const below = { ...box, top: box.top - headings, height: box.height + headings };
  return layout.grounds?.get(first.site ?? '') ?? grown(below, INSET);
}
