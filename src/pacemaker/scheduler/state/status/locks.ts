/** `shutdown-lock`: a resource waits for the node that was shut down under it. */

import type { History, Node } from '../../model/resource';
import type { Ledger } from './ledger';

function lock(ledger: Ledger, resource: History['resource'], node: Node, since: number): void {
  const { reader, options } = ledger.configuration;
  ledger.status(resource).lock = { node, since };
  if (options.shutdownLockLimit > 0) reader.changesAt(since + options.shutdownLockLimit + 1);
}

export function readRecordedLock(ledger: Ledger, { resource, node, xml }: History): void {
  const { reader, options } = ledger.configuration;
  const since = Number(xml.attributes['shutdown-lock']);
  if (!options.shutdownLock || !since) return;
  const limit = options.shutdownLockLimit;
  if (limit > 0 && reader.now > since + limit) ledger.demand('clear-history', resource, node, 'shutdown-lock-expired');
  else lock(ledger, resource, node, since);
}

/** Locks what runs on a node that is shutting down, and drops the lock of what has been started all the same. */
export function updateLocks(ledger: Ledger): void {
  const { reader, options, tree } = ledger.configuration;
  if (!options.shutdownLock) return;
  for (const resource of tree.all) {
    if (resource.kind !== 'primitive' || resource.isFenceDevice || resource.remoteNode) continue;
    const [node, second] = resource.status.activeOn;
    const recorded = resource.status.lock;
    if (node && recorded) {
      ledger.demand('clear-history', resource, recorded.node, 'shutdown-lock-expired');
      ledger.status(resource).lock = null;
    } else if (node?.shuttingDown && !node.unclean && !second)
      lock(ledger, resource, node, Number(node.attributes.get('shutdown')) || reader.now);
  }
}
