/** The events that a setting can delay, and how to name that setting. */
import type { Machine } from '../../world/machine';
import type { Millis } from '../../world/time';
import { walk } from '../../xml/walk';

export type WaitKind =
  | 'membership'
  | 'quorum'
  | 'fencing'
  | 'controller'
  | 'operation'
  | 'startup'
  | 'drbd'
  | 'vrrp'
  | 'storage'
  | 'network'
  | 'unit'
  | 'job'
  | 'monitor';

/** A setting's name, or how to read its name and value from the machine that waits. */
type Setting = string | ((machine: Machine) => string | undefined);

export interface Timer {
  readonly awaits: WaitKind;
  readonly setting?: Setting;
  /** It is followed only if it would outlast the look ahead. */
  readonly isExtra?: true;
  /** How long the wait goes on after this event, if that is one round of a countdown. */
  readonly furtherMs?: Millis;
}

export const timer = (awaits: WaitKind, setting?: Setting): Timer => ({ awaits, setting });

export const extraTimer = (awaits: WaitKind, setting: Setting): Timer => ({ awaits, setting, isExtra: true });

export const token = ({ corosync }: Machine): string | undefined =>
  corosync ? `token=${corosync.settings.totem.token}` : undefined;

/** A time of corosync.conf that follows from the token unless it is configured. */
export const orToken =
  (name: string): Setting =>
  (machine) => {
    const configured = machine.corosync?.settings.entries.find(({ key }) => key.endsWith(`.${name}`));
    return configured ? `${name}=${configured.value}` : token(machine);
  };

/** Those of the names that the CIB sets, with their values. */
export const inCib =
  (...names: string[]): Setting =>
  ({ pacemaker }) => {
    const pairs = (pacemaker?.cib ? [...walk(pacemaker.cib)] : []).flatMap(({ attributes: { name = '', value } }) =>
      names.includes(name) ? `${name}=${value}` : [],
    );
    return [...new Set(pairs)].join(', ') || undefined;
  };

/** A script with a longer interval may not have run since the fault. */
const RARE_CHECK_MS = 60_000;

/** A script of keepalived holds things up while it counts towards `rise` or `fall`, or has yet to see a change. */
export function trackedScript(name: string, machine?: Machine): Timer | 'step' {
  const script = machine?.keepalived?.scripts.find((each) => each.name === name);
  if (!script) return 'step';
  const { isUp, isStale, streak, rise, fall, intervalMs } = script;
  const interval = `interval ${intervalMs / 1000} (vrrp_script ${name})`;
  if (streak === 0) return isStale && intervalMs > RARE_CHECK_MS ? extraTimer('vrrp', interval) : 'step';

  const [setting, rounds] = isUp ? ['fall', fall] : ['rise', rise];
  return { ...extraTimer('vrrp', `${setting} ${rounds}, ${interval}`), furtherMs: (rounds - streak - 1) * intervalMs };
}
