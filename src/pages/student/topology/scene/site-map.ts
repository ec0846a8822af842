import type { Equipment, Section } from './equipment';

const SITE_NODES_MAX = 4;
const OVERHEAD_MAX = 2;

/** Two sites side by side, and above them whatever else there is: an arbitrator, or a third cluster. */
export interface SiteMap {
  readonly sites: readonly [Section, Section];
  readonly overhead: readonly Section[];
  /** The sites' titles have the votes for a ticket. */
  readonly hasBooth: boolean;
}

/** Undefined unless there are two clusters, and the machines are few and need neither disks nor cords. */
export function siteMapOf(sections: readonly Section[], hasBooth: boolean): SiteMap | undefined {
  const [first, second, ...overhead] = sections;
  if (first?.kind !== 'cluster' || second?.kind !== 'cluster') return undefined;

  const isPlain = ({ kind, machine }: Equipment) => kind !== 'array' && !machine?.hardware;
  const fits =
    [first, second].every(({ equipment }) => equipment.length <= SITE_NODES_MAX) &&
    overhead.flatMap(({ equipment }) => equipment).length <= OVERHEAD_MAX &&
    sections.every(({ equipment }) => equipment.every(isPlain));

  return fits ? { sites: [first, second], overhead, hasBooth } : undefined;
}
