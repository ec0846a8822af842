/** Statuses from different partitions are views of one moment, not a sequence. Their disagreement is the finding. */

import { shortNode } from '../../analysis/why/sentence';
import type { MonitorStatus } from '../files/crm-mon';
import type { ClusterState } from './cluster-state';

export interface View {
  /** A node of the partition that the status shows. */
  readonly viewer: string;
  readonly state: ClusterState;
}

export interface Disagreement {
  /** The oldest first. */
  readonly views: readonly View[];
  /** Between the first and the last; null if one has no date. */
  readonly apartMs: number | null;
  /** No later status follows. */
  readonly isCurrent: boolean;
}

/** Somebody who looks at one node after the other needs no longer. */
const NEAR_MS = 600_000;
/** A recording of `watch` has thousands. */
const COMPARED_MAX = 50;

export const membersOf = ({ nodes }: ClusterState): string[] =>
  nodes.flatMap(({ name, condition }) => (condition === 'offline' || condition === 'unclean' ? [] : name));

const viewerOf = ({ state, pasted }: MonitorStatus): string | undefined =>
  state.nodes.length === 0 ? undefined : (state.dc ?? pasted?.host ?? membersOf(state)[0]);

const isDated = ({ pasted }: MonitorStatus) => pasted?.isDated ?? true;

/** Whether `status` may be of a partition that has the other's viewer. */
function maySee(status: MonitorStatus, other: MonitorStatus): boolean {
  const viewer = viewerOf(other);
  if (viewer === undefined || status.pasted?.listsAllNodes === false) return true;

  return [viewerOf(status) ?? '', ...membersOf(status.state)].some((name) => shortNode(name) === shortNode(viewer));
}

/** A fencing between the two explains why they differ. */
function wasFenced(earlier: MonitorStatus, later: MonitorStatus): boolean {
  const members = membersOf(earlier.state);
  const since = isDated(earlier) ? earlier.state.time : 0;

  return later.events.some(
    (event) => event.kind === 'fencing' && members.includes(event.node) && (event.doneAt ?? -1) >= since,
  );
}

function disagree(earlier: MonitorStatus, later: MonitorStatus): boolean {
  const clusters = new Set([earlier, later].flatMap(({ pasted }) => pasted?.cluster || []));
  const isNear = !isDated(earlier) || !isDated(later) || Math.abs(later.state.time - earlier.state.time) <= NEAR_MS;

  return (
    isNear && clusters.size <= 1 && !maySee(earlier, later) && !maySee(later, earlier) && !wasFenced(earlier, later)
  );
}

/** The latest one. `given` are single statuses, in the order of their files and lines. */
export function disagreementIn(given: readonly MonitorStatus[]): Disagreement | null {
  const all = given.filter((status) => viewerOf(status) !== undefined);
  if (all.every(isDated)) all.sort((a, b) => a.state.time - b.state.time);
  const statuses = all.slice(-COMPARED_MAX);

  for (const [at, last] of [...statuses.entries()].reverse()) {
    const sides = [last];
    for (const status of statuses.slice(0, at).reverse())
      if (sides.every((side) => disagree(status, side))) sides.unshift(status);
    if (sides.length === 1) continue;

    const times = sides.map(({ state }) => state.time);
    return {
      views: sides.map((side) => ({ viewer: viewerOf(side) as string, state: side.state })),
      apartMs: sides.every(isDated) ? Math.max(...times) - Math.min(...times) : null,
      isCurrent: at === statuses.length - 1,
    };
  }
  return null;
}
