import type { GuestState } from '../agents/facts/virtual-domain';
import type { SbdView } from './sbd-view';

/** One copy of a replicated PostgreSQL database. */
export interface CopyView {
  readonly machine: string;
  /** The system identifier, which the copies of one database share. */
  readonly system: string;
  readonly role: 'primary' | 'standby';
  readonly isRunning: boolean;
  /** Commits wait for this standby. */
  readonly isSync: boolean;
  /** The machine that it is streaming from. */
  readonly upstream?: string | undefined;
  readonly lsn: string;
  readonly timeline: number;
  /** Its commits after the point where the newest primary's timeline branched off, which that primary will never get. */
  readonly stranded?: { readonly commits: number; readonly missingOn: string };
}

/** A script, process, file or interface that a VRRP instance tracks. */
export interface TrackView {
  readonly name: string;
  readonly hasFailed: boolean;
}

/** One machine's part in a VRRP instance. */
export interface RouterView {
  readonly machine: string;
  /** The virtual addresses, or the instance's name if it has none. */
  readonly address: string;
  readonly state: string;
  /** With the weights of what it tracks. */
  readonly priority: number;
  /** The masters whose advertisements it gets and accepts. */
  readonly hears: readonly string[];
  readonly tracks: readonly TrackView[];
}

/** A machine that HAProxy passes requests to. */
export interface BackendView {
  readonly machine: string;
  readonly isListening: boolean;
  /** What HAProxy's health check says; null while HAProxy doesn't run. */
  readonly isUp: boolean | null;
  /** It is up but gets no requests, as a `backup` does while another server is up. */
  readonly isSpare?: true;
}

/** HAProxy on one machine. */
export interface ProxyView {
  readonly machine: string;
  readonly isRunning: boolean;
  readonly backends: readonly BackendView[];
}

/** One copy of a guest on a node. */
export interface GuestView {
  readonly machine: string;
  readonly name: string;
  /** `arriving`: it receives the memory of a migration, and doesn't run yet. */
  readonly state: GuestState | 'arriving';
  readonly disk?: string | undefined;
  /** The same guest also runs on another node. */
  readonly isDuplicate: boolean;
}

/** The roles that servers have of their own, whatever a cluster believes of them. */
export interface RolesView {
  readonly copies: readonly CopyView[];
  readonly routers: readonly RouterView[];
  readonly proxies: readonly ProxyView[];
  readonly guests: readonly GuestView[];
  /** The primaries whose commits wait for a synchronous standby that they don't hear. */
  readonly stalled: readonly { readonly machine: string; readonly port: number }[];
  readonly sbd?: SbdView;
}

export const NO_ROLES: RolesView = { copies: [], routers: [], proxies: [], guests: [], stalled: [] };
