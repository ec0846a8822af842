import type { DomainDisk } from './libvirt';
import type { Millis } from './time';

/** The process of a guest that runs on a node. */
export interface Qemu {
  readonly name: string;
  readonly pid: number;
  /** The guest boots from the first. */
  disks: DomainDisk[];
  isPaused: boolean;
  os: GuestOs;
  migration?: Migration;
}

/** The memory of a guest on a node, which a migration carries along. */
export interface GuestOs {
  /** `unbootable`: its disk has no system. `failed`: its root file system is damaged or gave I/O errors. */
  state: 'booting' | 'running' | 'stopping' | 'rebooting' | 'unbootable' | 'failed';
  readonly bootId: string;
  readonly bootedAt: Millis;
  /** IPv4 addresses by MAC address. */
  addresses: Record<string, string>;
  servesHttp: boolean;
  /** Which of the ports of ssh and HTTP its firewall admits; absent without a firewall. */
  openPorts?: number[];
  /** What it has printed on its serial line. */
  console: string[];
}

/** One end of a migration in progress. */
export interface Migration {
  readonly role: 'source' | 'destination';
  /** The virsh that drives it. The migration is cancelled when that process is gone. */
  readonly client: { readonly machine: string; readonly pid: number };
  readonly startedAt: Millis;
  /** Whether the guest runs on if the migration is cancelled. */
  readonly wasRunning: boolean;
  sentMib: number;
}

/** What `virsh domjobinfo --completed` tells of a domain's last migration. */
export interface CompletedMigration {
  readonly role: Migration['role'];
  readonly elapsedMs: Millis;
  readonly setupMs: Millis;
  readonly downtimeMs: Millis;
  readonly sentMib: number;
}
