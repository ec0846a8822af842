/** Statuses from different nodes are views, and not always a sequence. Their disagreement is the finding. */

import { shortNode } from '../../analysis/why/sentence';
import type { MonitorStatus } from '../files/crm-mon';
import type { ClusterState } from './cluster-state';
import { contradict } from './contradiction';

export interface View {
  /** A node of the partition that the status shows. */
  readonly viewer: string;
  readonly state: ClusterState;
}

export interface Disagreement {
  /** The oldest first. */
  readonly views: readonly View[];
  /** Later looks at the same partitions, which may add a failure. */
  readonly latestViews?: readonly View[];
  /** Between the first and the last; null if one has no date. */
  readonly apartMs: number | null;
  /** `partitions`: each shows one of its own. A change may explain other `members`, or another `state` of the same. */
  readonly difference: 'partitions' | 'members' | 'state';
  /** It isn't known which nodes printed the statuses, or that doesn't tell them apart. They go by their places in the files. */
  readonly isAnonymous: boolean;
  /** No later status differs. */
  readonly isCurrent: boolean;
}

/** Somebody who looks at one node after the other needs no longer. */
const NEAR_MS = 600_000;
/** A resource can hardly move between two partitions in less, and two nodes' clocks may differ by as much. */
const SAME_MOMENT_MS = 30_000;
/** A recording of `watch` has thousands. */
const COMPARED_MAX = 50;

/** Otherwise the nodes may have taken turns. */
export const isProvenSplit = ({ difference, apartMs }: Disagreement) =>
  difference === 'partitions' && apartMs !== null && apartMs <= SAME_MOMENT_MS;

const isHost = (node: string, host?: string) => node === host || shortNode(node) === host;

export const membersOf = ({ nodes }: ClusterState): string[] =>
  nodes.flatMap(({ name, condition }) => (condition === 'offline' || condition === 'unclean' ? [] : name));

/** Remote nodes don't count, since each side of a split may still show one as online. */
function partitionOf({ state, pasted }: MonitorStatus): string[] {
  const full = state.nodes.flatMap(({ name, isRemote }) => (isRemote ? [] : name));
  const shown = membersOf(state);
  // Until a DC is elected, a node doesn't even list itself as online.
  const isInside = (name: string) => (state.dc === null ? isHost(name, pasted?.host) : name === state.dc);

  return full.filter((name) => shown.includes(name) || isInside(name));
}

function viewerOf(status: MonitorStatus): string | undefined {
  const partition = partitionOf(status);

  return partition.find((name) => isHost(name, status.pasted?.host)) ?? status.state.dc ?? partition[0];
}

const isDated = ({ pasted }: MonitorStatus) => pasted?.isDated ?? true;

/** By their dates if all have one, else as they were given. */
export const inOrder = (statuses: readonly MonitorStatus[]): readonly MonitorStatus[] =>
  statuses.every(isDated) ? statuses.toSorted((a, b) => a.state.time - b.state.time) : statuses;

/** Whether their dates alone show their order. */
export const isDatedBefore = (one: MonitorStatus, other: MonitorStatus): boolean =>
  isDated(one) && isDated(other) && other.state.time - one.state.time > SAME_MOMENT_MS;

/** A node can't be in two partitions at once, so statuses that share one are a sequence. */
function mayShareNode(one: MonitorStatus, other: MonitorStatus): boolean {
  if (one.pasted?.listsAllNodes === false || other.pasted?.listsAllNodes === false) return true;

  const partition = partitionOf(one);
  return partitionOf(other).some((name) => partition.includes(name));
}

/** A fencing between the two explains why they differ. */
function wasFenced(earlier: MonitorStatus, later: MonitorStatus): boolean {
  const members = membersOf(earlier.state);
  const since = isDated(earlier) ? earlier.state.time : 0;

  return later.events.some(
    (event) => event.kind === 'fencing' && members.includes(event.node) && (event.doneAt ?? -1) >= since,
  );
}

/** Null if one has no date. */
function spanOf(statuses: readonly MonitorStatus[]): number | null {
  const times = statuses.map(({ state }) => state.time);

  return statuses.every(isDated) ? Math.max(...times) - Math.min(...times) : null;
}

function areComparable(earlier: MonitorStatus, later: MonitorStatus): boolean {
  const clusters = new Set([earlier, later].flatMap(({ pasted }) => pasted?.cluster || []));

  // Nodes that have just started show no members, whether or not they see each other.
  const hasMembers = [earlier, later].some(({ state }) => membersOf(state).length > 0);

  return hasMembers && clusters.size <= 1 && !wasFenced(earlier, later);
}

function disagree(earlier: MonitorStatus, later: MonitorStatus): boolean {
  const isNear = (spanOf([earlier, later]) ?? 0) <= NEAR_MS;

  return isNear && areComparable(earlier, later) && !mayShareNode(earlier, later);
}

/** One host has one clock and one view. */
function haveSameHost({ pasted: one }: MonitorStatus, { pasted: other }: MonitorStatus): boolean {
  if (!one?.host || !other?.host) return false;

  return isHost(one.host, other.host) || isHost(other.host, one.host);
}

const haveSameMembers = (statuses: readonly MonitorStatus[]) =>
  new Set(statuses.map((status) => partitionOf(status).sort().join())).size === 1;

/** Whether `later` can't simply replace what `earlier` shows. */
function leavesInDoubt(earlier: MonitorStatus, later: MonitorStatus): boolean {
  if (haveSameHost(earlier, later) || !areComparable(earlier, later)) return false;

  // No shared node links them, and the nodes' clocks or time zones may differ by any amount.
  if (!mayShareNode(earlier, later)) return true;

  const areOrderedByDates = (spanOf([earlier, later]) ?? 0) > SAME_MOMENT_MS;
  return !areOrderedByDates && (!haveSameMembers([earlier, later]) || contradict(earlier.state, later.state));
}

/** A node that is alone in its partition needs no prompt. */
function showsItsNode(status: MonitorStatus): boolean {
  const partition = partitionOf(status);

  return partition.length === 1 || partition.some((name) => isHost(name, status.pasted?.host));
}

const viewsOf = (sides: readonly MonitorStatus[]) => ({
  views: sides.map((side) => ({ viewer: viewerOf(side) as string, state: side.state })),
  apartMs: spanOf(sides),
});

/** The statuses that no later one replaces, if there are several. */
function doubtIn(statuses: readonly MonitorStatus[]): Disagreement | null {
  const whole = statuses.filter(({ pasted }) => pasted?.listsAllNodes !== false);
  const sides = whole.filter((status, at) => whole.slice(at + 1).every((later) => leavesInDoubt(status, later)));
  if (sides.length < 2) return null;

  return {
    ...viewsOf(sides),
    difference: haveSameMembers(sides) ? 'state' : 'members',
    isAnonymous: !sides.every(showsItsNode) || new Set(sides.map(viewerOf)).size < sides.length,
    isCurrent: true,
  };
}

/** The last status and those before it that show other partitions, if there are any. */
function splitAtEnd(statuses: readonly MonitorStatus[]): Disagreement | null {
  const last = statuses.at(-1) as MonitorStatus;
  const sides = [last];
  const between: MonitorStatus[] = [];

  for (const status of statuses.slice(0, -1).reverse()) {
    // If the nodes were together in between, they have only taken turns, as in a rolling restart.
    const wasUnited = between.some((each) => mayShareNode(each, status) && mayShareNode(each, last));
    if (!wasUnited && sides.every((side) => disagree(status, side))) sides.unshift(status);
    else if (status.pasted?.listsAllNodes !== false) between.push(status);
  }
  if (sides.length === 1) return null;

  const difference = sides.some(({ state }) => state.isStarting) ? 'members' : 'partitions';
  return { ...viewsOf(sides), difference, isAnonymous: !sides.every(showsItsNode), isCurrent: true };
}

/** The latest split. A later look at one side doesn't undo what statuses of one moment have proved, so that comes before it. */
function splitsIn(statuses: readonly MonitorStatus[]): Disagreement[] {
  let latest: Disagreement | undefined;

  for (let end = statuses.length; end > 1; end--) {
    const split = splitAtEnd(statuses.slice(0, end));
    if (!split) continue;

    latest ??= { ...split, isCurrent: end === statuses.length };
    if (!isProvenSplit(split)) continue;
    if (split.views === latest.views) break;

    const repeatsView = (later: MonitorStatus) => split.views.some(({ state }) => !contradict(state, later.state));
    const isUnchanged = latest.isCurrent && statuses.slice(end).every(repeatsView);
    return isUnchanged ? [{ ...split, latestViews: latest.views }] : [{ ...split, isCurrent: false }, latest];
  }
  return latest ? [latest] : [];
}

/** The latest split, and what is in doubt after it. `given` are single statuses, in the order of their files and lines. */
export function disagreementsIn(given: readonly MonitorStatus[]): Disagreement[] {
  const statuses = inOrder(given.filter((status) => partitionOf(status).length > 0)).slice(-COMPARED_MAX);

  const splits = splitsIn(statuses);
  if (splits.at(-1)?.isCurrent) return splits;

  return [...splits, doubtIn(statuses)].filter((each) => each !== null);
}
