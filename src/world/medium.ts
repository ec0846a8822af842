import type { SbdDisk } from './sbd';

/**
 * What can lie on a disk, by kind. The file that describes a further kind adds it by declaration merging. Contents are values: who
 * changes one writes a changed copy.
 */
export interface Contents {
  partitions: PartitionTable;
  swap: Signed & { readonly size: number };
  sbd: SbdDisk;
  /** Written raw, by dd or a redirection. */
  bytes: { readonly text: string };
}

export type ContentOf<Kind extends keyof Contents> = { readonly kind: Kind } & Contents[Kind];
export type Content = { [Kind in keyof Contents]: ContentOf<Kind> }[keyof Contents];

/** A content with the byte at which it begins. All between extents is zeros, and costs nothing. */
export interface Extent {
  readonly offset: number;
  readonly content: Content;
}

/** What blkid tells of a content. */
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
  /** GUID, or eight hexadecimal digits; in small letters. */
  readonly id: string;
  readonly partitions: readonly Partition[];
  /** The sectors that a GPT leaves to partitions. It doesn't notice when its disk grows. */
  readonly usable?: { readonly first: number; readonly last: number };
}

/** Places and sizes are bytes. */
export interface Partition {
  readonly number: number;
  readonly start: number;
  readonly size: number;
  /** GUID, or two hexadecimal digits; in small letters. */
  readonly type: string;
  readonly uuid: string;
  readonly name?: string;
  readonly bootable?: true;
}
