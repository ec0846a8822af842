import type { Millis } from './time';

/** A machine's sbd daemon. It resets the machine when its watchers report trouble for too long. */
export interface SbdState {
  pid: number;
  startedAt: Millis;
  /** Name of the node in the disks' slots. */
  node: string;
  /** Block devices with message slots. Empty for diskless sbd, which relies on cluster health alone. */
  disks: string[];
  watchdogMs: Millis;
  /** It uses no watchdog, so nothing resets the machine if sbd itself dies. */
  withoutWatchdog?: true;
  /** Its watchdog is the kernel's own, which stops with the kernel. */
  usesSoftdog?: true;
  /** Pacemaker's health doesn't make up for lost disks. */
  withoutPacemaker?: true;
  /** Its start waits until a quorum device's sync_timeout fits its own timeout. */
  awaitsTrust?: true;
  /** The action taken when the timeout expires. */
  timeoutAction: 'reboot' | 'off' | 'crashdump';
  /** Since when each unhealthy watcher has been so, by name: `pcmk`, `cluster` or a device. */
  troubled: Record<string, Millis>;
  /** It has lost its disks, and has said so. */
  survivesOnPacemaker?: true;
  /** When sbd stopped feeding the watchdog. */
  starvingSince?: Millis;
  /** The cluster has had quorum since sbd started. Only then does a lack of quorum count. */
  hadQuorum?: true;
}

/** The header that `sbd create` writes to a disk. Times in seconds. */
export interface SbdDisk {
  uuid: string;
  timeouts: { watchdog: number; allocate: number; loop: number; msgwait: number };
  slots: { node: string; message: string; from: string }[];
}
