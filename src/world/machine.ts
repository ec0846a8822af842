import type { BoothDaemon } from './booth';
import type { CorosyncState } from './corosync';
import type { DlmState } from './dlm';
import type { DrbdResource } from './drbd';
import type { PendingEvent } from './event';
import type { Directory, RegularFile } from './file';
import type { Graft, Volume } from './filesystem';
import type { Initiator } from './iscsi';
import type { Domain, Pool } from './libvirt';
import type { Lio } from './lio';
import type { Extent } from './medium';
import type { MachineNetwork } from './network';
import type { NfsServer } from './nfs';
import type { PacemakerState } from './pacemaker';
import type { QdeviceState, QnetdState } from './qdevice';
import type { SbdState } from './sbd';
import type { BlockDevice, Disk } from './storage';
import type { Millis } from './time';
import type { JobResult, LogEntry, ProcessRecord, UnitJob, UnitState } from './unit';

export type Power = 'off' | 'booting' | 'running' | 'stopping' | 'paused' | 'crashed';

export type Distribution = 'centos-stream-9' | 'debian-12';

/** One computer: the hypervisor `host` or a guest. */
export interface Machine {
  /** The hypervisor's name for it (`node1`), not its host name. */
  readonly name: string;
  readonly kind: 'hypervisor' | 'guest';
  readonly distribution: Distribution;
  /** A container boots without firmware, kernel and serial console of its own. */
  readonly virtualization: 'none' | 'kvm' | 'container';
  /** Release of the kernel it runs, as `uname -r` prints it. */
  kernel: string;
  /** From power on to the first started unit (firmware, boot loader, kernel, initrd). */
  bootMs: Millis;
  power: Power;
  /** Counts boots; 0 = never booted. */
  boot: number;
  bootedAt: Millis;
  bootId: string;
  machineId: string;
  /** The kernel's host name. The one for the next boot stands in /etc/hostname. */
  hostname: string;
  /** The file system tree. /run, /dev and /proc are emptied and made again at boot. */
  root: Directory;
  /** What is mounted besides the file systems that the machine boots from, in the order of mounting. */
  mounts?: Graft[];
  /** The file systems behind those mounts; of a block device by its name. */
  volumes?: Record<string, Volume>;
  /** Files with several names, by number. */
  links?: Record<string, RegularFile>;
  /** Disks besides the system disk, by device name. */
  disks?: Record<string, Disk>;
  /** Name and bytes of the system disk, where they aren't the image's usual ones. */
  systemDisk?: { name: string; size: number };
  /** The running kernel's block devices besides the system disk, by name. */
  devices?: Record<string, BlockDevice>;
  network: MachineNetwork;
  units: Record<string, UnitState>;
  /** systemd's job queue, in the order in which the jobs were made. */
  jobs: UnitJob[];
  nextJob: number;
  /** How the latest jobs ended, by job id; the oldest are forgotten. */
  jobResults: Record<string, JobResult>;
  processes: Record<string, ProcessRecord>;
  nextPid: number;
  /** Files that flock holds. Locks of processes that have ended count no more. */
  fileLocks?: FileLock[];
  /** Login sessions, as `who` and `loginctl` list them: kept by whoever opens and closes them. */
  logins: LoginRecord[];
  /** When sudo last asked for a password, by `user:terminal`. */
  sudoTimestamps?: Record<string, Millis>;
  log: LogEntry[];
  /** Installed packages by name. */
  packages: Record<string, InstalledPackage>;
  /** Guests only: virtual CPUs and memory in MiB. */
  cpus: number;
  /** Load average that other work on its host gives it, beside its own processes; absent: none. */
  load?: number;
  memoryMib: number;
  /** The hypervisor's saved states of this guest. */
  snapshots: MachineSnapshot[];
  autostart: boolean;
  /** libvirt's number of the running domain; absent while it is off. */
  domainId?: number;
  /** On a hypervisor: the last number it gave. */
  lastDomainId?: number;
  /** On a hypervisor: how many `vnet` interfaces it has made. */
  taps?: number;
  pools?: Pool[];
  /** Absent: the guest came with its world, and is defined as what it is. */
  domain?: Domain;
  /** No system was found on its disk: it gets no further than its firmware. */
  blank?: true;
  /** What `virsh managedsave` has kept for its next start. */
  saved?: MachineState;
  /** Why the domain is off, as `virsh domstate --reason` tells. */
  offReason?: 'shutdown' | 'destroyed' | 'crashed' | 'from snapshot' | 'saved';
  /** Path of the system disk's image on the hypervisor, and the target it appears as. */
  disk?: { path: string; target: string };
  /** UUID that libvirt knows the domain by. */
  uuid?: string;
  /** A shutdown is under way: what happens when all units are stopped. */
  shutdown?: 'reboot' | 'poweroff' | 'halt' | null;
  /** While paused, and in snapshots of a running machine: its pending events, with times counted from then. */
  frozen?: PendingEvent[];
  /** Since when it stands still while its clock goes on: what was due meanwhile comes when it goes on. */
  stalledSince?: Millis;
  /** What a resource agent's run takes longer because a disk is slow. */
  diskDelayMs?: Millis;
  /** A file system of it was filled: from then on writing looks whether there is room. */
  crowded?: boolean;
  /**
   * How those fail who would switch it off from outside, by its domain at the hypervisor: they are told that it can't be, or wait
   * for an answer. Absent: it works.
   */
  powerControl?: 'fails' | 'hangs';
  corosync: CorosyncState | null;
  pacemaker: PacemakerState | null;
  nfsd?: NfsServer;
  /** Absent while it doesn't run. */
  sbd?: SbdState;
  /** Once dlm_controld has run in this boot. */
  dlm?: DlmState;
  /** By name. */
  drbd?: Record<string, DrbdResource>;
  /** While corosync-qdevice runs. */
  qdevice?: QdeviceState;
  booth?: BoothDaemon[];
  /** While corosync-qnetd runs. */
  qnetd?: QnetdState;
  /** The kernel's iSCSI target and initiator, from their first use after a boot. */
  lio?: Lio;
  iscsi?: Initiator;
}

/** A lock that a process holds on a file: of several who share it each has one. */
export interface FileLock {
  path: string;
  pid: number;
  isShared: boolean;
  /** On a share: the server that answers now doesn't know of it. */
  isUnclaimed?: true;
}

/** One login on a terminal: an entry of utmp while `until` is null, of wtmp for ever. */
export interface LoginRecord {
  user: string;
  /** `pts/0`, `tty1`, `ttyS0`. */
  line: string;
  /** Address or name it came from; empty for the console. */
  from: string;
  since: Millis;
  until: Millis | null;
}

export interface InstalledPackage {
  name: string;
  /** `version-release`, e.g. `0.11.5-2.el9`. */
  version: string;
  architecture: string;
  repository: string;
  installedAt: Millis;
  /** Installed because asked for, not as a dependency. */
  wanted: boolean;
}

/** A machine as it was, without what else was saved of it. */
export type MachineState = Omit<Machine, 'snapshots' | 'saved'>;

export interface MachineSnapshot {
  name: string;
  createdAt: Millis;
  parent: string | null;
  current: boolean;
  description: string;
  state: MachineState;
  /** It is the image files that the guest had until then, and libvirt can't go back to it. */
  external?: true;
  /** What lay on the further disks that it has for itself, by the paths of their images on the hypervisor. */
  images?: Record<string, readonly Extent[]>;
}
