/** Lets a caller see which servers a request passes through. It leaves no mark on the world. */

export interface Hop {
  readonly role: 'web' | 'script' | 'database';
  readonly from: string;
  readonly machine: string;
  readonly pid: number;
  /** Absent for a Unix socket. */
  readonly address?: string | undefined;
  /** The script that the server runs. */
  readonly file?: string;
  /** The `synchronous_commit` of a commit that a real server, or its standby, might not have on its disk yet. */
  readonly unsyncedCommit?: string;
}

/** A request is synchronous, so no other simulation can run while this is set. */
let listener: ((hop: Hop) => void) | undefined;

/** Use it as `hopListener()?.(…)`, so that nothing is looked up while nobody listens. */
export const hopListener = () => listener;

export function recordingHops<Result>(hops: Hop[], request: () => Result): Result {
  const outer = listener;
  listener = (hop) => hops.push(hop);

  try {
    return request();
  } finally {
    listener = outer;
  }
}
