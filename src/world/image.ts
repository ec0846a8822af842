import type { Machine, MachineState } from './machine';
import type { Extent } from './medium';

declare module './file' {
  interface RegularFile {
    /** Disk image metadata. If absent, the file is a raw disk without an operating system. */
    image?: Image;
    /** The domain that `virsh save` wrote to this file. */
    savedDomain?: MachineState;
  }
}

declare module './medium' {
  interface Contents {
    /** A guest's installed system on a block device. */
    system: { readonly system: System };
  }
}

/** An installed operating system: the parts of a machine that are stored on its system disk. */
export interface System extends Pick<Machine, 'distribution' | 'kernel' | 'machineId' | 'root' | 'links' | 'packages'> {
  /** The boot id of the guest on a node that mounted it last. Any other guest that writes to it damages it. */
  readonly mountedBy?: string;
  readonly isDamaged?: true;
}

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
