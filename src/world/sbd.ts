import type { Millis } from './time';

/** The sbd daemon of a machine. It resets the machine when its watchers aren't content for too long. */
export interface SbdState {
  pid: number;
  startedAt: Millis;
  /** Name of the node in the disks' slots. */
  node: string;
  /** Block devices with message slots; none: the cluster's health alone decides. */
  disks: string[];
  watchdogMs: Millis;
  /** What it does to the machine when its time is up. */
  timeoutAction: 'reboot' | 'off' | 'crashdump';
  /** Since when a watcher has had nothing good to say, by its name: `pcmk`, `cluster`, a device. Others are content. */
  troubled: Record<string, Millis>;
  /** Since when the watchdog isn't fed any more. */
  starvingSince?: Millis;
  /** The cluster has been quorate since the start: from then on it counts when it isn't. */
  hadQuorum?: true;
}

/** What `sbd create` writes to a disk. Times in seconds. */
export interface SbdDisk {
  uuid: string;
  timeouts: { watchdog: number; allocate: number; loop: number; msgwait: number };
  slots: { node: string; message: string; from: string }[];
}
