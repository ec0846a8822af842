/** `shutdown-lock`, which keeps a resource stopped until the node that was shut down returns. */

import type { History, Node, Primitive } from '../../model/resource';
import type { Ledger } from './ledger';

/** The time in Unix seconds at which a shutdown lock expires; null if there is no limit. */
function endOf({ configuration: { options } }: Ledger, since: number): number | null {
  return options.shutdownLockLimit > 0 ? since + options.shutdownLockLimit : null;
}

export function readRecordedLock(ledger: Ledger, { resource, node, xml, entries }: History): void {
  const { options, reader } = ledger.configuration;
  const since = options.shutdownLock && Number(xml.attributes['shutdown-lock']);
  if (!since) return;
  if (reader.now <= (endOf(ledger, since) ?? reader.now)) ledger.status(resource).lock = { node, since };
  else if (entries.length > 0 || !node.online) ledger.demand('clear-history', resource, node, 'shutdown-lock-expired');
}

/** A resource's shutdown lock: a new one if its only node is shutting down, or the recorded one while it is stopped. */
function lockOf({ status: { activeOn, lock }, isFenceDevice, remoteNode, parent }: Primitive, now: number) {
  const [home, ...others] = activeOn;
  if (!home) return lock;
  const mayBeLocked = !isFenceDevice && !remoteNode && (!parent || parent.top.kind === 'group');
  if (!mayBeLocked || others.length > 0 || !isShuttingDownCleanly(home)) return null;
  return { node: home, since: Number(home.attributes.get('shutdown')) || now };
}

const isShuttingDownCleanly = ({ shuttingDown, unclean }: Node): boolean => shuttingDown && !unclean;

export function updateLocks(ledger: Ledger): void {
  const { options, reader, tree } = ledger.configuration;
  if (!options.shutdownLock) return;
  for (const resource of tree.all) {
    if (resource.kind !== 'primitive') continue;
    const recorded = resource.status.lock;
    const lock = lockOf(resource, reader.now);
    if (recorded && !lock) ledger.demand('clear-history', resource, recorded.node, 'shutdown-lock-expired');
    if (lock !== recorded) ledger.status(resource).lock = lock;
    const end = lock && endOf(ledger, lock.since);
    if (end) reader.changesAt(end + 1);
  }
}
