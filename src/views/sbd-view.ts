import type { Millis } from '../world/time';
import type { Timer } from './timer-view';

/** `hanging`: sbd is stopped or its kernel is. `withholding`: it runs, but has lost both its disks and its cluster. */
export type SbdDaemonState = 'feeding' | 'hanging' | 'withholding' | 'stopped';

/** An armed watchdog. */
export interface WatchdogView {
  readonly timeoutMs: Millis;
  /** When it resets the machine. Absent while it is fed. */
  readonly until?: Millis;
  /** While it is fed: at which millisecond of each second. Unlike a time, that doesn't change with every round. */
  readonly fedAt?: Millis;
}

/** A machine on which SBD is enabled. */
export interface SbdNodeView {
  readonly machine: string;
  readonly daemon: SbdDaemonState;
  readonly watchdog?: WatchdogView;
  /** When it was reset, by whatever, unless sbd has started since. */
  readonly resetAt?: Millis;
  /** When it was up again after that. sbd may still fail to start. */
  readonly bootedAt?: Millis;
}

export interface SlotView {
  /** The node's name, as `sbd list` prints it. */
  readonly node: string;
  readonly machine: string;
  /** Null for `clear`. */
  readonly message: string | null;
}

/** A shared disk with SBD's header. */
export interface SbdDiskView {
  /** As in `DiskView`. */
  readonly id: string;
  readonly slots: readonly SlotView[];
  /** `idle`: no sbd runs there. `lost`: one does, and can't read the disk. */
  readonly readers: readonly { readonly machine: string; readonly state: 'up' | 'idle' | 'lost' }[];
}

/** A machine has written a message, and waits for msgwait to pass. */
export interface MsgwaitView extends Timer {
  readonly machine: string;
  readonly target: string;
}

export interface SbdView {
  readonly nodes: readonly SbdNodeView[];
  readonly disks: readonly SbdDiskView[];
  readonly msgwaits: readonly MsgwaitView[];
}
