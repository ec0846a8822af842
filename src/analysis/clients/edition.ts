/**
 * How much the clients and the stress test try. A lab's check keeps the edition that it was written for, so that a
 * stricter test never changes a grade.
 */
export const Edition = {
  /** Clients write only to disks, and no scenario plays at another time. Labs up to format 7 use it. */
  Basic: 1,
  /** Adds SQL and NFS sessions, and the times at which rules change. */
  Sessions: 2,
  /** Adds iSCSI sessions, keepalived's routers and a fault's late effects. A service without a client is not judged. */
  AllServices: 3,
} as const;

export type Edition = (typeof Edition)[keyof typeof Edition];

export const LATEST_EDITION: Edition = Edition.AllServices;
