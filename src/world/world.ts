import type { Watch } from './danger';
import type { PendingEvent } from './event';
import type { LinkFault } from './fault';
import type { HistoryEntry } from './history';
import type { LabProgress } from './lab';
import type { Machine } from './machine';
import type { Network } from './network';
import type { Customers } from './orders';
import type { OwnSite } from './own-site';
import type { SteadyMonitor } from './pacemaker';
import type { Rack, Vcenter } from './rack';
import type { Rehearsal } from './rehearsal';
import type { ShopCustomers } from './shop';
import type { Millis } from './time';
import type { ToolSetName } from './tool-set';

/**
 * The entire state of a simulated lab, as one plain-data value.
 *
 * It must survive `JSON.stringify`: no class instances, closures, promises or `undefined` in arrays. Only the kernel
 * creates a new world. Other code reads it, or mutates the draft that a transaction provides.
 */
export interface World {
  /** The format version. Saved worlds of earlier formats are migrated. */
  readonly format: 3;
  /** Name of the start world that this one derives from, e.g. `bare` or `ready`. */
  name: string;
  now: Millis;
  /** Unix time in milliseconds of the moment `now === 0`. */
  epoch: number;
  /** State of the seeded generator (four unsigned 32-bit words). */
  random: [number, number, number, number];
  /** The next id for an event or history entry. Breaks ties between equal times. */
  sequence: number;
  /** Pending events, ordered by (time, sequence). */
  queue: readonly PendingEvent[];
  /** While an event or command is handled: the id of the history entry that caused it. */
  cause: number | null;
  /** Recent events and their causes, newest last. The kernel bounds its length. */
  history: HistoryEntry[];
  machines: Record<string, Machine>;
  networks: Record<string, Network>;
  rack?: Rack;
  vcenter?: Vcenter;
  /** Active network faults, in order of injection. */
  faults: LinkFault[];
  /** Only the reader of saved worlds asks for it: one that lacks it and names no release is from before 0.3.0. */
  buildDefaults?: true;
  /** SELinux denies servers the files that have a wrong label. Absent in work from before 0.6.0, and where a lab turns it off. */
  enforcesLabels?: true;
  /** The versions of pcs and Pacemaker on every machine. Absent for the course's. */
  tools?: Exclude<ToolSetName, 'course'>;
  /** Set in a throwaway copy in which nobody can type: it keeps no journal, cluster log files or scheduler inputs. */
  discardsLogs?: true;
  /** Set in a disaster's copy: the images of the disks that have died. */
  deadDisks?: string[];
  /** Set in a throwaway copy in which every random fencing delay is at one end of its range. */
  fenceDelay?: 'shortest' | 'longest';
  watch?: Watch;
  /** Monitors that have run since anything last changed, by machine and operation. Null until a run has succeeded. */
  steadyMonitors?: Record<string, SteadyMonitor | null>;
  /** The real cluster that this world is a copy of. */
  rehearsal?: Rehearsal;
  /** Present on the user's own machines, which can be built again from it. */
  ownSite?: OwnSite;
  /** Present once customers have been started. */
  orders?: Customers;
  /** Only in the copies in which a lab's shop is tried. */
  shop?: ShopCustomers;
  /** Progress in the open lab, if there is one. */
  lab?: LabProgress<World>;
}
