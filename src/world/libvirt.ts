import type { Element } from './xml';

/** libvirt's XML definitions of a domain, network or pool. */
export interface Definitions {
  /** The persistent definition; null for a transient object, which disappears when it stops. */
  config: Element | null;
  /** The live definition, if it differs from `config`. */
  live?: Element;
}

/** The virtual hardware that a domain's definition describes. */
export interface Hardware {
  cpus: number;
  memoryMib: number;
  /** `plugged` is absent where the definition leaves the cable as it is. */
  nics: { mac: string; network: string | null; plugged?: boolean }[];
  /** The guest boots from the first. */
  disks: DomainDisk[];
  /** The CD images without which it doesn't start. */
  media?: string[];
  /** The firmware tries to boot from the network. */
  pxe: boolean;
}

export interface DomainDisk {
  target: string;
  source: string;
  /** The declared image format, which may be wrong. */
  format: string;
  shared?: true;
  serial?: string;
}

export interface Domain extends Definitions {
  /** The hardware for its next start. */
  hardware: Hardware;
}

/** A directory of images. */
export interface Pool extends Definitions {
  name: string;
  active: boolean;
  autostart: boolean;
  /** The names that libvirt found when it last read the directory, or has created since. Absent: all that are there. */
  volumes?: string[];
}
