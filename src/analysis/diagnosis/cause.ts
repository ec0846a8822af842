import { entryOf } from '../../kernel/records';
import { withCrm } from '../../machine/packages/debian/crm-commands';
import { nativeCommand } from '../../machine/packages/native-command';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { crmAdvice, crmCommand, withCrmReordering } from '../crm-advice';
import type { RuleId } from '../review/rule-ids';

/** What was observed. Nodes may be given by node name or machine name. */
export type Symptom =
  /** A resource (primitive, group or clone) doesn't run, or can't run on `node`. */
  | { readonly kind: 'resource'; readonly resource: string; readonly node?: string }
  /** The configuration doesn't let the cluster move a resource to a node that should be able to take it over. */
  | { readonly kind: 'restriction'; readonly resource: string; readonly node: string }
  /** A guest doesn't move between its nodes without a restart. */
  | { readonly kind: 'migration'; readonly resource: string }
  /** A node can't be fenced. */
  | { readonly kind: 'fencing'; readonly node: string }
  /** A node isn't online. */
  | { readonly kind: 'membership'; readonly node: string }
  /** A machine has no working iSCSI session. */
  | { readonly kind: 'session'; readonly node: string }
  /** A reservation refuses a node's writes to a disk that it has mounted. */
  | { readonly kind: 'reservation'; readonly node: string }
  /** A node's partition has no quorum. */
  | { readonly kind: 'quorum'; readonly node: string }
  /** A machine can't connect to a TCP port or, without one, ping the host. */
  | { readonly kind: 'connection'; readonly from: string; readonly host: string; readonly port?: number }
  /** A machine connects to a web server, but its request fails. */
  | { readonly kind: 'request'; readonly from: string; readonly url: string }
  /** Anything that is broken now: nodes, quorum, resources, iSCSI sessions and DRBD connections. */
  | { readonly kind: 'cluster' };

/** The kinds of causes that are not also rules of the review, by area. */
interface CauseKinds {
  agent:
    | 'agent-missing'
    | 'program-missing'
    | 'unknown-parameter'
    | 'missing-parameter'
    | 'bad-parameter'
    | 'server-config'
    | 'agent-failed';
  fencing: 'device-unavailable' | 'device-login' | 'unknown-plug' | 'wrong-machine' | 'device-failed';
  constraint: 'disabled' | 'banned' | 'colocated' | 'ticket' | 'missing-order';
  failures: 'blocked' | 'active-twice';
  quorum: 'no-quorum' | 'machine-down' | 'cluster-stopped' | 'corosync-config' | 'authkey';
  names: 'unresolved' | 'wrong-address';
  network:
    | 'no-such-address'
    | 'bmc-unpowered'
    | 'no-address'
    | 'link-down'
    | 'not-listening'
    | 'port-taken'
    | 'packet-filter';
  storage:
    | 'no-device'
    | 'no-filesystem'
    | 'wrong-fstype'
    | 'no-volume-group'
    | 'system-id'
    | 'iscsi-acl'
    | 'iscsi-login'
    | 'lost-key';
  nfs: 'no-directory';
  locking: 'no-lock-manager' | 'lock-table' | 'no-journal' | 'not-shared' | 'exclusive-lock';
  multipath: 'multipath-member' | 'multipath-off';
  drbd:
    | 'drbd-setup'
    | 'drbd-no-data'
    | 'drbd-standalone'
    | 'split-brain'
    | 'drbd-no-unfence'
    | 'drbd-node-names'
    | 'drbd-stale-replica';
  routers: 'vrrp-no-backup' | 'vrrp-blocked' | 'vrrp-router-id' | 'vrrp-no-accept' | 'vrrp-tracking' | 'nonlocal-bind';
  pgsql: 'former-primary' | 'access-rule' | 'unreplicated-commits';
  selinux: 'wrong-label' | 'selinux-boolean';
  guests: 'no-libvirt' | 'guest-definition' | 'guest-down' | 'migration-off' | 'migration-login' | 'migration-refused';
  sbd: 'sbd-failed';
  design: 'not-enabled' | 'even-split' | 'simultaneous-fencing' | 'unprotected-dependency';
  search: 'timing';
  waits: 'long-timer' | 'scheduled-job';
  losses: 'quorum-device-on-node' | 'fence-device-lost';
  differences: 'file-differs' | 'access-differs' | 'directory-lost' | 'local-content' | 'different-disks';
}

export type CauseKind = CauseKinds[keyof CauseKinds] | RuleId;

export interface Command {
  readonly machine: string;
  readonly text: string;
}

/** A fact that can explain a symptom, whether the diagnosis, the review or the stress test has found it. */
export interface Cause {
  readonly kind: CauseKind;
  /** What tells it from others of its kind, such as a port or a constraint. Default: `resource`, or else `machine`. */
  readonly subject?: string;
  /** The resource or fence device concerned. */
  readonly resource?: string;
  readonly machine?: string;
  /** All that it concerns, if that can be more than one. The review of a bare CIB gives node names. */
  readonly resources?: readonly string[];
  readonly machines?: readonly string[];
  readonly text: Translated;
  /** An ordinary command that shows the evidence. */
  readonly look?: Command;
  /** The command that a hint may give. Absent if there are several ways, or if it would take a secret or a guess. */
  readonly fix?: Command;
  /** A cure for the stress test to try. Default: `fix`. */
  readonly commands?: readonly Command[];
  /** The cure in words. */
  readonly cure?: Translated;
}

/** The same cause has the same key, whoever has found it. */
export const keyOf = ({ kind, resource, machine, subject = resource ?? machine }: Cause): string =>
  subject === undefined ? kind : `${kind}:${subject}`;

/** A command on a machine, in the words of its distribution. */
export const on = (machine: Machine | { readonly name: string }, text: string): Command => ({
  machine: machine.name,
  text: 'packages' in machine ? nativeCommand(machine, text) : text,
});

/** A machine may have both tools. The user's own commands then tell which one they know. */
export function usesCrm({ machines, history }: World, machine: string): boolean {
  const { crmsh, pcs } = entryOf(machines, machine)?.packages ?? {};
  if (!crmsh) return false;

  return !pcs || history.some((entry) => entry.kind === 'command.typed' && /\bcrm (conf|res)/.test(entry.facts.line));
}

/** A command for the cluster tool whose output a rehearsal was made from. */
export const forRehearsal = (world: World, command: string): string =>
  world.rehearsal?.usesCrm ? crmCommand(command) : command;

/** As `on`, for a command that was made from a machine's name, and with the user's cluster tool. */
export function nativeIn(world: World, { machine, text }: Command): Command {
  const written = forRehearsal(world, text);
  return on(
    entryOf(world.machines, machine) ?? { name: machine },
    usesCrm(world, machine) ? withCrm(withCrmReordering(written)) : written,
  );
}

export function withNativeCommands<Found extends Cause>(world: World, cause: Found): Found {
  const { look, fix, commands, text, cure } = cause;
  return {
    ...cause,
    ...(look && { look: nativeIn(world, look) }),
    ...(fix && { fix: nativeIn(world, fix) }),
    ...(commands && { commands: commands.map((command) => nativeIn(world, command)) }),
    ...(world.rehearsal?.usesCrm && { text: crmAdvice(text), ...(cure && { cure: crmAdvice(cure) }) }),
  };
}

export const onEach = (machines: readonly string[], text: string): Command[] =>
  machines.map((machine) => ({ machine, text }));

/** A cause whose commands are all typed on one machine. */
export type Description = Omit<Cause, 'text' | 'look' | 'fix'> & Translated & { look: string; fix?: string };

export function causeOn(machine: { readonly name: string }, { ko, en, look, fix, ...cause }: Description): Cause {
  return { ...cause, text: { ko, en }, look: on(machine, look), ...(fix !== undefined && { fix: on(machine, fix) }) };
}

/** A cause that lies on a machine, and is looked at and fixed there. */
export const localCause = (
  kind: CauseKind,
  machine: { readonly name: string },
  rest: Omit<Description, 'kind'>,
): Cause => causeOn(machine, { kind, machine: machine.name, ...rest });
