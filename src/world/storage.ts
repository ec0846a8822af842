import type { Partition, PartitionTable, Signature } from './medium';

/** A disk that is plugged into a machine besides its system disk. */
export interface Disk {
  /** Bytes. */
  size: number;
  /** Path of its image file on the hypervisor. */
  source: string;
  /** Other machines may have the same image open. */
  shared?: true;
  serial?: string;
}

/** The backing store of a device, by driver. Other files add drivers by declaration merging. */
export interface Backings {
  /** An image file: on the hypervisor for a guest's disk, or local for a loop device. */
  file: { machine: string; path: string };
  /** A concatenation of ranges of other devices: a partition or a logical volume. */
  linear: { segments: Segment[]; striping?: { stripes: number; size: number } };
  /** The disk that the machine boots from, or a part of it. */
  system: Record<never, never>;
}

export type BackingOf<Driver extends keyof Backings> = { driver: Driver } & Backings[Driver];
export type Backing = { [Driver in keyof Backings]: BackingOf<Driver> }[keyof Backings];

/** Bytes. */
export interface Segment {
  device: string;
  start: number;
  size: number;
}

/** A block device as one kernel and its udev know it. This may be stale compared with the disk itself. */
export interface BlockDevice {
  /** The kernel name: `sdb1`, `dm-0`. */
  name: string;
  /** Its name under /dev/mapper. */
  mapping?: string;
  /** The TYPE column of lsblk. */
  type: 'disk' | 'part' | 'lvm' | 'mpath' | 'loop' | 'rom';
  major: number;
  minor: number;
  /** Bytes. */
  size: number;
  backing: Backing;
  /** The devices that it is made of. */
  below: string[];
  /** Symlinks to it, relative to /dev, other than those derived from its mapping and signature. */
  links: string[];
  readOnly?: true;
  /** The optimal I/O size in bytes. Partitions and LVM align to it. */
  optimalIo?: number;
  drive?: Drive;
  /** For a partition: its table entry as last read. */
  partition?: Partition;
  /** The signature from udev's last probe. */
  signature?: Signature;
  table?: Pick<PartitionTable, 'scheme' | 'id'>;
  /** An exclusive opener other than a mount or another device: `swap`, `target`. */
  holder?: string;
  /** After `umount -l`: where it was mounted, and the processes that used it. It is busy until they leave. */
  detached?: { target: string; pids: number[] };
  /** For a loop device: detach it when it is no longer used. */
  autoclear?: true;
}

/** A drive's SCSI inquiry data, without padding. */
export interface Drive {
  vendor: string;
  model?: string;
  revision?: string;
  serial?: string;
  /** Hexadecimal digits, without `0x`. */
  wwn?: string;
  /** Host, channel, target and LUN of a SCSI drive: `6:0:0:1`. */
  address?: string;
  transport?: string;
  /** Its path under /sys, up to `/block`. */
  sysPath?: string;
}
