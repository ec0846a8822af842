import type { Problem } from '../analysis/judge/problem';
import type { Translated } from '../text/translated';
import type { LinkFault } from '../world/fault';
import type { Power } from '../world/machine';
import type { Millis } from '../world/time';
import type { MachineDetails } from './machine-details';
import type { EndpointView } from './service-check-view';

/** The one state shown for a machine in the topology view, tabs and lists. */
export type MachineState =
  | 'off'
  | 'booting'
  | 'stopping'
  | 'paused'
  | 'crashed'
  /** Powered on, without cluster daemons. */
  | 'running'
  /** corosync or Pacemaker is running, but the node isn't a full member yet. */
  | 'joining'
  | 'member'
  | 'standby'
  | 'maintenance'
  | 'unclean';

export interface NicView {
  readonly name: string;
  readonly network: string | null;
  readonly plugged: boolean;
  /** A bond or bridge has no cable of its own: `network` and `plugged` are those of the port that carries its traffic. */
  readonly kind?: 'bond' | 'bridge';
  /** The bond or bridge that it is a port of. */
  readonly master?: string;
  readonly up: boolean;
  readonly addresses: readonly string[];
}

/** The cluster as one machine's corosync and Pacemaker see it. */
export interface ClusterView {
  readonly nodeId: number;
  readonly nodeName: string;
  /** The cluster's name, then a space and a suffix that distinguishes clusters of the same name. */
  readonly site: string;
  readonly ringId: string;
  /** Machine names of the membership, in the order of node ids. */
  readonly members: readonly string[];
  readonly quorate: boolean;
  readonly votes: number;
  readonly expectedVotes: number;
  readonly quorum: number;
  /** Its Pacemaker is shutting down. */
  readonly isLeaving?: true;
  /** How many of `votes` a quorum device gives; absent without a device. */
  readonly deviceVotes?: number;
  /** How many of `expectedVotes` are the quorum device's. */
  readonly expectedDeviceVotes?: number;
  /** How many votes last_man_standing has stopped expecting. */
  readonly droppedVotes?: number;
  /** wait_for_all withholds quorum until all nodes have been seen together. */
  readonly waitsForAll?: true;
  /** Node name of the DC; null while none is elected or Pacemaker isn't running. */
  readonly dc: string | null;
  readonly pacemaker: boolean;
}

export interface MachineView extends MachineDetails {
  readonly name: string;
  readonly kind: 'hypervisor' | 'guest';
  readonly hostname: string;
  readonly power: Power;
  readonly state: MachineState;
  readonly nics: readonly NicView[];
  readonly cluster: ClusterView | null;
}

/** A resource's state on a machine. `lost`: the cluster believes it is active on an unreachable machine. */
export type PlaceState =
  'started' | 'promoted' | 'unpromoted' | 'starting' | 'stopping' | 'failed' | 'blocked' | 'lost';

/** The state of a resource that isn't active anywhere. */
export type IdleState = 'stopped' | 'disabled' | 'failed' | 'blocked';

export interface PlaceView {
  readonly machine: string;
  readonly state: PlaceState;
  /** How many of the resource's instances are here. */
  readonly instances: number;
  /** Whether the cluster may start and stop it. */
  readonly managed: boolean;
}

export interface ResourceView {
  readonly id: string;
  readonly kind: 'primitive' | 'group' | 'clone' | 'bundle';
  /** The group that it is a member of. */
  readonly parent: string | null;
  /** For example `ocf:heartbeat:IPaddr2`; null for collective resources without a single agent. */
  readonly agent: string | null;
  /** The `ip` parameter, if there is one. */
  readonly address: string | null;
  /** Where it, or its members, mount file systems. */
  readonly directories?: readonly string[];
  readonly isFenceDevice: boolean;
  /** All that it does is to provide locks, volumes or mounts. */
  readonly isStorage?: true;
  readonly promotable: boolean;
  /** How many instances of a promotable clone may be promoted at once. */
  readonly promotedMax?: number;
  /** Members of a group, or of the group that a clone is made of. */
  readonly parts: readonly string[];
  /** The primitive that a clone is made of. */
  readonly primitive?: string;
  readonly places: readonly PlaceView[];
  /** As `pcs status` counts them: each member of a group and each copy of a clone. A group's own count is 0. */
  readonly instances: number;
  /** Null while it is active somewhere. */
  readonly idle: IdleState | null;
  /** Its cluster, as in `ClusterView.site`. */
  readonly site?: string;
  /** What its agent said about its latest failure, as `pcs status` shows it. */
  readonly exitReason?: string;
  /** A ticket that it needs and its cluster doesn't have. */
  readonly lacksTicket?: string;
}

/** A virtual IP as a client outside the cluster experiences it. */
export interface ClientView {
  readonly address: string;
  /** Null if the client can only ping, because no server belongs to the address. */
  readonly port: number | null;
  /** The machine that the client runs on. */
  readonly client: string;
  /** The machine that answers rightly; null if none does. */
  readonly servedBy: string | null;
  /** The machine that has lost its disk, so that it serves nothing rightly, but still answers from its cache. */
  readonly cachedBy?: string;
  /** The client only opened a connection, and sent no request. */
  readonly onlyConnects?: boolean;
  /** The client only pings, because no port is known of a server that the administrator's own agent may run. */
  readonly isUnverified?: boolean;
  /** The page has been an HTTP error from the start, which the judge accepts. */
  readonly hasErrorPage?: boolean;
  /** The lab's service is the address itself. */
  readonly isPingEnough?: boolean;
  /** The running machines that have the address. More than one is an address conflict. */
  readonly holders: readonly string[];
  /** What is wrong, if nothing is served. */
  readonly problem: { readonly kind: Problem['kind'] | 'locks'; readonly text: Translated } | null;
  /** A firewall rejects its connections. */
  readonly isRejected?: boolean;
  /** When the present outage began; null if there is none, or if the client has never had an answer. */
  readonly downSince: Millis | null;
  readonly lastOutage: { readonly from: Millis; readonly to: Millis } | null;
  /** The administrator asked for the last outage, as by a move. */
  readonly wasPlanned?: boolean;
}

/** The judge's verdict on a top-level resource. */
export interface ServiceView {
  readonly id: string;
  readonly isDisabled: boolean;
  /** What its clients experience; null while it is up. */
  readonly problem: Translated | null;
  /** The request that has failed, if that is its problem. `isAnswered`: with an error or the wrong content. */
  readonly request?: EndpointView & { readonly isAnswered: boolean };
  /** Its disk has failed, so it may still answer from its cache. */
  readonly lacksStorage?: boolean;
  /** The DLM has suspended its file system. */
  readonly awaitsLocks?: boolean;
  /** Set while files are missing that its disks had confirmed. */
  readonly loss: Translated | null;
  /** When the present outage began; null if there is none, or if it has never been up. */
  readonly downSince: Millis | null;
  /** Those that are over, oldest first. */
  readonly outages: readonly { readonly from: Millis; readonly to: Millis }[];
}

/** A condition that stops the whole cluster from starting resources. */
export type ClusterHold = 'no-fencing' | 'maintenance' | 'no-quorum' | 'stop-all' | null;

export interface NetworkView {
  readonly name: string;
  readonly bridge: string;
  readonly address: string | null;
  readonly active: boolean;
}

export type FaultView = LinkFault;
