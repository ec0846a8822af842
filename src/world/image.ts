import type { Machine } from './machine';
import type { Extent } from './medium';

declare module './file' {
  interface RegularFile {
    /** Disk image metadata. If absent, the file is a raw disk without an operating system. */
    image?: Image;
  }
}

/** An installed operating system: the parts of a machine that are stored on its system disk. */
export type System = Pick<Machine, 'distribution' | 'kernel' | 'machineId' | 'root' | 'links' | 'packages'>;

/** Immutable: replace it with a changed copy. */
export interface Image {
  readonly format: 'raw' | 'qcow2';
  /** The virtual size in bytes. */
  readonly capacity: number;
  /** The system is stored in one place only: here, or in the guest that booted it last. */
  readonly system?: System | { readonly heldBy: string };
  readonly backing?: { readonly path: string; readonly format: string };
  /** Snapshots made by qemu-img. libvirt's snapshots are stored with their domain. */
  readonly snapshots?: readonly ImageSnapshot[];
}

export interface ImageSnapshot {
  readonly id: number;
  readonly tag: string;
  /** Unix ms. */
  readonly time: number;
  readonly system?: System;
  readonly extents: readonly Extent[];
}
