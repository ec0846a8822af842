/** Failures that no longer count: they have timed out, or the resource has been reconfigured since. */

import { Execution, type HistoryEntry } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { ADDRESS_OF_HOST } from '../configuration/bundle';
import { definitionChange } from './digests';
import { isLastFailure } from './entries';
import { awaitsAdministrator } from './fail-counts';
import type { Ledger } from './ledger';
import { exitOf, isAnsweredProbe } from './results';

/** A lost remote node is not tried again before it has been fenced. */
function awaitsFencing({ configuration }: Ledger, resource: Primitive, entry: HistoryEntry): boolean {
  const { remoteNode, reconnectIntervalMs } = resource;
  const isLostConnection = reconnectIntervalMs > 0 && entry.task === 'monitor' && entry.intervalMs > 0;
  return isLostConnection && configuration.options.stonithEnabled && remoteNode?.fenced === false;
}

function isReconfigured(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): boolean {
  const { definitions } = ledger.configuration;
  if (entry.task !== 'start' && entry.task !== 'monitor') return false;
  // That address depends on where the container will run, which isn't known yet.
  if (definitions.parameters(resource, node).get('addr') === ADDRESS_OF_HOST) return false;
  const change = definitionChange(definitions, resource, node, entry, false);
  return change === 'restart' || change === 'reloadable';
}

/** Whether the entry is a failure that is to be disregarded. Demands that fail counts which are obsolete be cleared. */
export function hasExpired(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): boolean {
  const { reader } = ledger.configuration;
  const { failureTimeout } = resource;
  if (failureTimeout === 0 && !isLastFailure(entry)) return false;
  const clear = (cause: 'failure-expired' | 'reconnect-interval' | 'parameters-changed') =>
    ledger.demand('clear-failcount', resource, node, cause, entry);
  // A missing agent doesn't appear with time.
  const isUnexpected =
    exitOf(entry) !== entry.expected && entry.execution !== Execution.NotInstalled && !isAnsweredProbe(entry);

  let isOld = false;
  if (failureTimeout > 0 && entry.changedAt !== null) {
    const { count, recorded, lastFailure } = ledger.failCounts.of(resource, node);
    if (recorded > 0 && awaitsAdministrator(resource, node)) {
      const message = `Ignoring failure timeout ${failureTimeout} for ${resource.id} because it conflicts with on-fail=block`;
      reader.complain('warning', 'pe_get_failcount', message);
    }
    if (count > 0) reader.changesAt(lastFailure + failureTimeout + 1);
    // All of a resource's failures on a node expire together, with the last.
    isOld = count === 0 && reader.now >= entry.changedAt + failureTimeout && !awaitsFencing(ledger, resource, entry);
    if (isOld && recorded > 0) clear('failure-expired');
    else if (isOld && isLastFailure(entry) && resource.reconnectIntervalMs > 0) clear('reconnect-interval');
  }
  if (!isOld && isLastFailure(entry) && isReconfigured(ledger, resource, node, entry)) clear('parameters-changed');

  // A monitor's failure can only be forgotten where the monitor can be run again.
  return isOld && isUnexpected && (entry.intervalMs === 0 || (node.online && !node.unclean));
}
