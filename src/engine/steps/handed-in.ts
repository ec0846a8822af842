/**
 * A grader can go on only from the very world that it has confirmed. So if machines have only idled since their result was made,
 * the next part begins with them as they were then.
 */
import type { World } from '../../world/world';
import { isSameCluster } from '../exam/same-cluster';
import type { Branch, Entry, Moment } from '../replay/input-log';

/** Where the work in a part ends. */
export interface End {
  readonly running: World;
  /** The same world with its terminals closed. */
  readonly closed: World;
  readonly moment: Moment;
}

const SCREEN_ACTIONS: readonly Entry['deed']['kind'][] = ['open', 'close', 'size', 'hold', 'release', 'language'];

const isIdle = ({ deed }: Entry) =>
  deed.kind === 'keys' ? !/[\r\n]/.test(deed.data) : SCREEN_ACTIONS.includes(deed.kind);

export function hasOnlyIdled({ moment: from, closed }: End, later: Pick<End, 'closed' | 'moment'>): boolean {
  const { branch, entries } = later.moment;
  if (branch !== from.branch) return false;

  return branch.entries.slice(from.entries, entries).every(isIdle) && isSameCluster(closed, later.closed);
}

const handedIn = new WeakMap<Branch, { readonly end: End; readonly claim?: string }>();

/** A live class is sent only the first of the results that have the same `claim`. */
export function noteHandedIn(end: End, claim?: string): void {
  const { branch } = end.moment;
  if (claim === undefined || handedIn.get(branch)?.claim !== claim) handedIn.set(branch, { end, claim });
}

export function endToGoOnFrom(present: End): End {
  const end = handedIn.get(present.moment.branch)?.end;
  return end && hasOnlyIdled(end, present) ? end : present;
}
