import type { Element } from './xml';

/** What libvirt has of a domain, a network or a pool. */
export interface Definitions {
  /** What it is started from. Null: it is transient, and gone when it stops. */
  config: Element | null;
  /** What it runs as, where that has come apart from `config`. */
  live?: Element;
}

/** What a domain's definition comes to for its guest. */
export interface Hardware {
  cpus: number;
  memoryMib: number;
  /** `plugged` is absent where the definition leaves the cable as it is. */
  nics: { mac: string; network: string | null; plugged?: boolean }[];
  /** The guest boots from the first. */
  disks: DomainDisk[];
  /** The firmware asks the network for something to boot. */
  pxe: boolean;
}

export interface DomainDisk {
  target: string;
  source: string;
  /** What QEMU is told the image is, rightly or not. */
  format: string;
  shared?: true;
}

export interface Domain extends Definitions {
  /** Of its next start. */
  hardware: Hardware;
}

/** A directory of images. */
export interface Pool extends Definitions {
  name: string;
  active: boolean;
  autostart: boolean;
}
