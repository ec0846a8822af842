import type { Translated } from '../../text/translated';

/** What was observed. Nodes may be given by node name or machine name. */
export type Symptom =
  /** A resource (primitive, group or clone) doesn't run, or can't run on `node`. */
  | { readonly kind: 'resource'; readonly resource: string; readonly node?: string }
  /** The configuration doesn't let the cluster move a resource to a node that should be able to take it over. */
  | { readonly kind: 'restriction'; readonly resource: string; readonly node: string }
  /** A node can't be fenced. */
  | { readonly kind: 'fencing'; readonly node: string }
  /** A node isn't online. */
  | { readonly kind: 'membership'; readonly node: string }
  /** A node's partition has no quorum. */
  | { readonly kind: 'quorum'; readonly node: string }
  /** A machine can't connect to a TCP port or, without one, ping the host. */
  | { readonly kind: 'connection'; readonly from: string; readonly host: string; readonly port?: number }
  /** A machine connects to a web server, but its request fails. */
  | { readonly kind: 'request'; readonly from: string; readonly url: string }
  /** Anything that is broken now: nodes, quorum, resources, iSCSI sessions and DRBD connections. */
  | { readonly kind: 'cluster' };

/** The kinds of causes, by area. */
export interface CauseKinds {
  agent:
    | 'agent-missing'
    | 'program-missing'
    | 'unknown-parameter'
    | 'missing-parameter'
    | 'bad-parameter'
    | 'server-config'
    | 'agent-failed';
  fencing:
    | 'fencing-disabled'
    | 'no-fence-device'
    | 'node-not-covered'
    | 'device-unavailable'
    | 'device-login'
    | 'unknown-plug'
    | 'wrong-machine'
    | 'device-failed';
  constraint:
    | 'disabled'
    | 'unmanaged'
    | 'standby'
    | 'banned'
    | 'colocated'
    | 'ticket'
    | 'no-capacity'
    | 'missing-order';
  failures: 'fail-count' | 'blocked' | 'active-twice';
  quorum: 'no-quorum' | 'machine-down' | 'cluster-stopped' | 'corosync-config' | 'authkey';
  firewall: 'port-closed' | 'packet-filter';
  names: 'unresolved' | 'wrong-address';
  network: 'no-such-address' | 'no-address' | 'link-down' | 'not-listening';
  storage: 'no-device' | 'no-filesystem' | 'wrong-fstype' | 'no-volume-group' | 'system-id' | 'iscsi-acl';
  nfs: 'no-directory';
  locking: 'no-lock-manager' | 'lock-table' | 'no-journal' | 'not-shared' | 'exclusive-lock';
  multipath: 'multipath-member' | 'multipath-off';
  drbd: 'drbd-setup' | 'drbd-no-data' | 'drbd-standalone' | 'split-brain';
  selinux: 'wrong-label' | 'selinux-boolean';
  sbd: 'sbd-failed' | 'watchdog-timeout';
}

export type CauseKind = CauseKinds[keyof CauseKinds];

export interface Command {
  readonly machine: string;
  readonly text: string;
}

/** A fact that explains a symptom. */
export interface Cause {
  readonly kind: CauseKind;
  /** The resource or fence device concerned. */
  readonly resource?: string;
  /** The machine concerned. */
  readonly machine?: string;
  readonly text: Translated;
  /** An ordinary command that shows the evidence. */
  readonly look: Command;
  /** The command that removes the cause. Absent if there are several ways, or if it would take a secret or a guess. */
  readonly fix?: Command;
}

/** A command on a machine. */
export const on = ({ name }: { readonly name: string }, text: string): Command => ({ machine: name, text });
