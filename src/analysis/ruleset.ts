/**
 * What the judge tries and demands, as named behaviours. A lab keeps the ruleset that it was proved with, so a stricter
 * judge changes no grade. Other code asks for a behaviour, and `lab/format/features.ts` chooses a lab's rulesets.
 */

/** The first ruleset that has each behaviour. */
const FIRST_RULESET = {
  /** Clients hold SQL and NFS sessions. Without it they write only to disks. */
  sessions: 2,
  /** A site that refuses its pages, or a disabled server behind a running address, is a finding. */
  refusals: 2,
  /** Scenarios also play at the times at which the CIB's rules change. */
  ruleTimes: 2,
  /** A copy shows what a single point of failure really explains. */
  provenSinglePoints: 2,
  iscsiSessions: 3,
  /** keepalived's machines are nodes. */
  routers: 3,
  /** A service that no client can use is reported. */
  coverage: 3,
  /** A trial goes on while the cluster waits for membership, quorum, fencing or an operation. */
  followsWaits: 3,
  /** A cluster that looks at rest is run ahead to the end of its time. */
  looksAhead: 3,
  /** The review knows what a LUN needs, and what a volume is like after a takeover. */
  extendedReview: 3,
  /** Trials follow every long timer, also between faults, and run rare monitors for as long as they fail. */
  everyTimer: 4,
  /** The stress test tries every fault that a promise can name, and follows some with a takeover. */
  everyFault: 4,
  /** The mounts and iSCSI logins of machines outside the cluster are clients too. */
  ownClients: 4,
  /** Promises are tried at later times too. A job counts among those if it changes something or doesn't end. */
  everyTime: 4,
  /** What could not be judged fails a check. */
  onlyKeptPasses: 4,
  /** An address whose clients all get a read-only share keeps no writes, even if its server can write. */
  clientWrites: 4,
  /** The cable of a bond that has another port is no single point of failure. */
  sparePorts: 4,
  /** Each page that any client got before a takeover is asked for again afterwards. */
  everyOffer: 5,
  /** The searches for weaknesses follow long timers too. */
  everyTrial: 5,
  /** `state` reads all of a machine's facts, and accepts a host's other names and a firewall service for its ports. */
  stateByMeaning: 5,
  /** The fault `kill` doesn't remove storage from under its users. */
  sparesUsedStorage: 5,
  /** A service that comes back only after the time for recovery has not survived its fault. */
  boundedOutages: 6,
  /** Where a job may run, every judge watches a failover until the time for recovery is over. */
  awaitsJobs: 6,
  /** A limit on fencing time holds for the shortest and the longest random delay. */
  everyDelay: 6,
  /** `state` accepts any rule that admits VRRP and other spellings of a path or netmask, and finds a setting in a section of any name. */
  stateByEffect: 6,
  /** The review knows which fence agents switch only the first of several plugs. */
  ignoredPlugs: 7,
  /** Every fence device and level that may be used for a node is tried, and not only the first that answers. */
  everyFenceDevice: 7,
  /** The review infers from the constraints which DRBD resource has a device. Without it, any of them will do. */
  inferredMirrors: 7,
} as const;

export type Ruleset = Readonly<Record<keyof typeof FIRST_RULESET, boolean>>;

const numbered = (number: number) =>
  Object.fromEntries(Object.entries(FIRST_RULESET).map(([name, first]) => [name, number >= first])) as Ruleset;

/** Named after what each has added. */
export const RULESETS = {
  basic: numbered(1),
  sessions: numbered(2),
  promises: numbered(3),
  timers: numbered(4),
  samples: numbered(5),
  outages: numbered(6),
  current: numbered(7),
} as const;
