import type { SbdDisk } from './sbd';

/** The kinds of content that a disk can hold. Other files add kinds by declaration merging. Contents are immutable. */
export interface Contents {
  partitions: PartitionTable;
  swap: Signed & { readonly size: number };
  sbd: SbdDisk;
  /** Written raw, by dd or a redirection. */
  bytes: { readonly text: string };
}

export type ContentOf<Kind extends keyof Contents> = { readonly kind: Kind } & Contents[Kind];
export type Content = { [Kind in keyof Contents]: ContentOf<Kind> }[keyof Contents];

/** A content and its byte offset. The gaps between extents read as zeros and take no memory. */
export interface Extent {
  readonly offset: number;
  readonly content: Content;
}

/** The signature that blkid reports. */
export interface Signature {
  /** `xfs`, `LVM2_member`, `swap` … */
  readonly type: string;
  readonly uuid: string;
  readonly label?: string;
  readonly version?: string;
  readonly blockSize?: number;
}

/** A content that blkid, udev and wipefs recognize. */
export interface Signed {
  readonly signature: Signature;
}

export interface PartitionTable {
  readonly scheme: 'gpt' | 'dos';
  /** A GUID or eight hexadecimal digits, in lower case. */
  readonly id: string;
  readonly partitions: readonly Partition[];
  /** The sectors that a GPT allows partitions to use. Not updated when the disk grows. */
  readonly usable?: { readonly first: number; readonly last: number };
}

/** Offsets and sizes are in bytes. */
export interface Partition {
  readonly number: number;
  readonly start: number;
  readonly size: number;
  /** A GUID or two hexadecimal digits, in lower case. */
  readonly type: string;
  readonly uuid: string;
  readonly name?: string;
  readonly bootable?: true;
}
