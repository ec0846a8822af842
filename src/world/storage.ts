import type { Partition, PartitionTable, Signature } from './medium';

/** A disk that is plugged into a machine besides its system disk. */
export interface Disk {
  /** Bytes. */
  size: number;
  /** The image file on the hypervisor that it is. */
  source: string;
  /** Other machines may have the same image open. */
  shared?: true;
}

/** Where the bytes of a device are, by the driver that knows. The file that describes a further one adds it by declaration merging. */
export interface Backings {
  /** An image file: of the hypervisor for a guest's disk, of the machine itself for a loop device. */
  file: { machine: string; path: string };
  /** Pieces of other devices of the machine, one behind the other: a partition, a logical volume. */
  linear: { segments: Segment[] };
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

/** What a running kernel and its udev know of a block device. It may be stale: the truth lies on the medium. */
export interface BlockDevice {
  /** The kernel's: `sdb1`, `dm-0`. */
  name: string;
  /** Its name under /dev/mapper. */
  mapping?: string;
  /** As lsblk says. */
  type: 'disk' | 'part' | 'lvm' | 'mpath' | 'loop' | 'rom';
  major: number;
  minor: number;
  /** Bytes. */
  size: number;
  backing: Backing;
  /** The devices that it is made of. */
  below: string[];
  /** Symbolic links to it, from /dev on, besides those that follow from its mapping and its signature. */
  links: string[];
  readOnly?: true;
  /** Bytes of a request that it likes best; partitions and LVM align to it. */
  optimalIo?: number;
  drive?: Drive;
  /** Of a partition: its entry in the table as last read. */
  partition?: Partition;
  /** What udev found when it last looked. */
  signature?: Signature;
  table?: Pick<PartitionTable, 'scheme' | 'id'>;
  /** Who has it open for itself alone, besides mounts and devices: `swap`, `target`. */
  holder?: string;
  /** Of a loop device: it goes when nothing uses it any more. */
  autoclear?: true;
}

/** What a drive answers to an inquiry, without padding. */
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
  /** Its place under /sys, up to `/block`. */
  sysPath?: string;
}
