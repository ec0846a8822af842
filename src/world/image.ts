import type { Machine } from './machine';
import type { Extent } from './medium';

declare module './file' {
  interface RegularFile {
    /** What QEMU finds in it besides its extents. Absent: a raw disk of the file's size, without a system. */
    image?: Image;
  }
}

/** An installed operating system: all of a machine that lies on its system disk. */
export type System = Pick<Machine, 'distribution' | 'kernel' | 'machineId' | 'root' | 'links' | 'packages'>;

/** A value: who changes one puts a changed copy in its place. */
export interface Image {
  readonly format: 'raw' | 'qcow2';
  /** Bytes that a guest sees. */
  readonly capacity: number;
  /** A system lies once: here, or with the guest that booted it last. */
  readonly system?: System | { readonly heldBy: string };
  readonly backing?: { readonly path: string; readonly format: string };
  /** Those that qemu-img made; libvirt's are their domain's. */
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
