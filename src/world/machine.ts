import type { BoothDaemon } from './booth';
import type { CorosyncState } from './corosync';
import type { DlmState } from './dlm';
import type { DrbdResource } from './drbd';
import type { PendingEvent } from './event';
import type { Directory, RegularFile } from './file';
import type { Graft, UnsyncedChange, Volume } from './filesystem';
import type { Initiator } from './iscsi';
import type { KdumpState } from './kdump';
import type { Keepalived } from './keepalived';
import type { Domain, Pool } from './libvirt';
import type { Lio } from './lio';
import type { Extent } from './medium';
import type { MachineNetwork, Network } from './network';
import type { NfsServer } from './nfs';
import type { PacemakerState } from './pacemaker';
import type { QdeviceState, QnetdState } from './qdevice';
import type { CompletedMigration, GuestOs, Qemu } from './qemu';
import type { SbdState } from './sbd';
import type { BlockDevice, Disk } from './storage';
import type { Millis } from './time';
import type { JobResult, LogEntry, ProcessRecord, UnitJob, UnitState } from './unit';

export type Power = 'off' | 'booting' | 'running' | 'stopping' | 'paused' | 'crashed';

export type Distribution = 'centos-stream-9' | 'debian-12';

/**
 * One computer: the hypervisor `host` or a guest.
 *
 * It is plain data inside the world, so a reference goes stale with the next transaction. Keep the machine's name
 * instead, and look it up again.
 */
export interface Machine {
  /** The hypervisor's name for it (`node1`), not its host name. */
  readonly name: string;
  /** The name of its libvirt domain, where a site's description gives it another. */
  libvirtName?: string;
  readonly kind: 'hypervisor' | 'guest';
  readonly distribution: Distribution;
  /** A container boots without firmware, kernel and serial console of its own. */
  readonly virtualization: 'none' | 'kvm' | 'container';
  /** Release of the kernel it runs, as `uname -r` prints it. */
  kernel: string;
  /** From power on to the first started unit (firmware, boot loader, kernel, initrd). */
  bootMs: Millis;
  power: Power;
  /** The number of boots so far. */
  boot: number;
  bootedAt: Millis;
  bootId: string;
  /** The ids that earlier boots had, by their numbers. */
  earlierBootIds?: Record<string, string>;
  machineId: string;
  /** The current host name. The one for the next boot is in /etc/hostname. */
  hostname: string;
  /** The root file system. /run, /dev and /proc are recreated at boot. */
  root: Directory;
  /** Mounts other than the root file system, in mount order. */
  mounts?: Graft[];
  /** The file systems behind those mounts. One on a block device is keyed by the device's name. */
  volumes?: Record<string, Volume>;
  /** What a power cut may lose. The changes of each file system are in the order of their times. */
  unsynced?: UnsyncedChange[];
  /** Hard-linked files, by number. */
  links?: Record<string, RegularFile>;
  /** Disks besides the system disk, by device name. */
  disks?: Record<string, Disk>;
  /** Name and size of the system disk, if they differ from the defaults. */
  systemDisk?: { name: string; size: number };
  /** The running kernel's block devices besides the system disk, by name. */
  devices?: Record<string, BlockDevice>;
  network: MachineNetwork;
  units: Record<string, UnitState>;
  /** systemd's job queue, in the order in which the jobs were made. */
  jobs: UnitJob[];
  nextJob: number;
  /** Results of recent jobs, by job id. */
  jobResults: Record<string, JobResult>;
  processes: Record<string, ProcessRecord>;
  nextPid: number;
  /** Locks taken with flock. Those of processes that have exited are ignored. */
  fileLocks?: FileLock[];
  /** Login sessions, as `who` and `loginctl` list them. */
  logins: LoginRecord[];
  /** When sudo last asked for a password, by `user:terminal`. */
  sudoTimestamps?: Record<string, Millis>;
  log: LogEntry[];
  /** The settings that were reported as not simulated during that boot. */
  notices?: { boot: number; settings: string[] };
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
  /** On a hypervisor: the last domain id assigned. */
  lastDomainId?: number;
  /** On a hypervisor: how many `vnet` interfaces it has made. */
  taps?: number;
  pools?: Pool[];
  /** On a node on which libvirtd has run. */
  libvirt?: NodeLibvirt;
  /** On a node: the guests that run there, by name. */
  qemu?: Record<string, Qemu>;
  /** Absent for a guest of the start world, whose definition is derived from its current state. */
  domain?: Domain;
  /** Its disk has no operating system, so booting stops at the firmware. */
  blank?: true;
  /** The state kept by `virsh managedsave` for the next start. */
  saved?: MachineState;
  /** In the saved state of a guest on a node: its memory. */
  savedOs?: GuestOs;
  /** Why the domain is off, as `virsh domstate --reason` tells. */
  offReason?: 'shutdown' | 'destroyed' | 'crashed' | 'from snapshot' | 'saved' | 'migrated' | 'failed';
  /** Why the domain runs or is paused, unless it was booted or suspended. */
  stateReason?: 'migrated' | 'migrating' | 'restored' | 'unpaused';
  /** Set by `virsh migrate-setspeed`, in MiB/s, and by `virsh migrate-setmaxdowntime`, in ms. */
  migrationLimits?: { bandwidth?: number; downtime?: number };
  completedMigration?: CompletedMigration;
  /** Path of the system disk's image on the hypervisor, and the target it appears as. */
  disk?: { path: string; target: string };
  /** UUID that libvirt knows the domain by. */
  uuid?: string;
  /** Set during a shutdown: the action to take once all units have stopped. */
  shutdown?: 'reboot' | 'poweroff' | 'halt' | null;
  /** While paused, and in snapshots of a running machine: its pending events, with relative times. */
  frozen?: PendingEvent[];
  /** When the machine froze. Its clock keeps running, and overdue events fire when it resumes. */
  stalledSince?: Millis;
  /** The load averages over 1, 5 and 15 minutes at one sample of one boot. Absent while the load has never changed. */
  loadAverages?: { boot: number; sample: number; values: number[] };
  /** Time added to each resource agent action by a slow disk. */
  diskDelayMs?: Millis;
  /** One of its file systems was filled, so writes now check for free space. */
  crowded?: boolean;
  /** An injected fault: attempts to power it off through the hypervisor fail or hang, and its BMC doesn't answer. */
  powerControl?: 'fails' | 'hangs';
  /** Present in a rehearsal, where stand-ins play the agents: those of the real cluster, with the parameters that it uses. */
  standIns?: Record<string, string[]>;
  /** The boot that a stand-in for a fence agent ended by switching the machine off. */
  switchedOffBoot?: number;
  corosync: CorosyncState | null;
  pacemaker: PacemakerState | null;
  nfsd?: NfsServer;
  /** Present while sbd runs. */
  sbd?: SbdState;
  kdump?: KdumpState;
  /** Present once dlm_controld has run in this boot. */
  dlm?: DlmState;
  /** The volumes of DRBD resources: volume 0 by the resource's name, the others as `r0/1`. */
  drbd?: Record<string, DrbdResource>;
  /** Present while corosync-qdevice runs. */
  qdevice?: QdeviceState;
  booth?: BoothDaemon[];
  keepalived?: Keepalived;
  /** Present while corosync-qnetd runs. */
  qnetd?: QnetdState;
  /** The kernel's iSCSI target and initiator, from their first use after a boot. */
  lio?: Lio;
  iscsi?: Initiator;
}

/** What libvirt on a node has defined. Its domains are hardware only: what runs in them is in `Machine.qemu`. */
export interface NodeLibvirt {
  domains: Record<string, Machine>;
  networks: Record<string, Network>;
}

/** One process's lock on a file. A shared lock has one entry per holder. */
export interface FileLock {
  path: string;
  pid: number;
  isShared: boolean;
  /** On NFS: the lock hasn't been reclaimed from the current server. */
  isUnclaimed?: true;
}

/** One login on a terminal. It is in utmp while `until` is null, and stays in wtmp. */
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
  /** Installed explicitly, not as a dependency. */
  wanted: boolean;
}

/** A machine's state without its snapshots and managed save. */
export type MachineState = Omit<Machine, 'snapshots' | 'saved'>;

export interface MachineSnapshot {
  name: string;
  createdAt: Millis;
  parent: string | null;
  current: boolean;
  description: string;
  state: MachineState;
  /** An external snapshot, consisting of the guest's earlier image files. libvirt can't revert to it. */
  external?: true;
  /** The contents of its unshared extra disks, by image path on the hypervisor. */
  images?: Record<string, readonly Extent[]>;
}
