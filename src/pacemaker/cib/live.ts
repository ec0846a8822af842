import { original, peek } from '../../kernel/plain';
import { findGroup } from '../../machine/accounts';
import type { Machine } from '../../world/machine';
import type { Element } from '../../world/xml';

/** The machine's copy of the CIB as a plain value, not a draft; null while its CIB manager is not running. */
export function liveCib(machine: Machine): Element | null {
  const state = peek(machine, 'pacemaker');
  return original((state && peek(state, 'cib')) ?? null);
}

/** Root, hacluster and the group haclient may talk to the daemons. */
export function mayUseCluster(
  machine: Machine,
  who: { readonly user: string; readonly uid: number; readonly gid: number; readonly groups: readonly number[] },
): boolean {
  if (who.uid === 0 || who.user === 'hacluster') return true;
  const haclient = findGroup(machine, 'haclient')?.gid;
  return haclient !== undefined && (who.gid === haclient || who.groups.includes(haclient));
}
