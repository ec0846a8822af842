/** Determines which recorded failures have expired, and when a fail count must be cleared. */

import { Execution, type HistoryEntry } from '../../model/history';
import type { Demand, Node, Primitive } from '../../model/resource';
import { ADDRESS_OF_HOST } from '../configuration/bundle';
import { definitionChange } from './digests';
import { hasBlockingFailure } from './fail-counts';
import type { Ledger } from './ledger';
import { isFailureCopy } from './operation-log';

export interface Age {
  /** Whether a history entry has expired, so that an unexpected result in it is ignored. */
  readonly isOutdated: (entry: HistoryEntry) => boolean;
  /** Why the fail count must be cleared, and the history entry responsible; null if it need not be. */
  readonly clearing: { readonly cause: Demand['cause']; readonly entry: HistoryEntry } | null;
}

const TIMELESS: Age = { isOutdated: () => false, clearing: null };

/** Whether a failed start or monitor ran with parameters that differ from the current ones. */
function isRedefined(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): boolean {
  if (entry.task !== 'start' && entry.task !== 'monitor') return false;
  const { definitions } = ledger.configuration;
  // The address of a bundle's connection is not known before its container is placed.
  if (definitions.parameters(resource, node).get('addr') === ADDRESS_OF_HOST) return false;
  return !['none', 'unknown'].includes(definitionChange(definitions, resource, node, entry, ledger.sanitized));
}

export function ageOf(ledger: Ledger, resource: Primitive, node: Node, log: readonly HistoryEntry[]): Age {
  const { reader, options } = ledger.configuration;
  const { failureTimeout, reconnectIntervalMs, remoteNode } = resource;
  if (failureTimeout === 0 && !log.some(isFailureCopy)) return TIMELESS;
  const { count, recorded, lastFailure } = ledger.failCounts.of(resource, node);
  if (failureTimeout > 0 && count > 0 && lastFailure > 0) reader.changesAt(lastFailure + failureTimeout + 1);

  if (failureTimeout > 0 && lastFailure > 0 && hasBlockingFailure(resource, node)) {
    const message = `Ignoring failure timeout ${failureTimeout} for ${resource.id} because it conflicts with on-fail=block`;
    reader.reportProblem('warning', 'pe_get_failcount', message);
  }

  const mayExpire = failureTimeout > 0 && count === 0;
  const awaitsFencing = reconnectIntervalMs > 0 && options.stonithEnabled && remoteNode?.fenced === false;
  const isOld = ({ changedAt, intervalMs }: HistoryEntry) =>
    mayExpire && changedAt !== null && reader.now >= changedAt + failureTimeout && !(awaitsFencing && intervalMs > 0);
  const isSound = node.online && !node.unclean;
  const isOutdated = (entry: HistoryEntry) =>
    isOld(entry) && entry.execution !== Execution.NotInstalled && (isSound || entry.intervalMs === 0);

  const reasons: readonly [Demand['cause'], (entry: HistoryEntry) => boolean][] = [
    ['failure-expired', (entry) => recorded > 0 && isOld(entry) && entry.execution !== Execution.NotInstalled],
    ['reconnect-interval', (entry) => reconnectIntervalMs > 0 && isFailureCopy(entry) && isOld(entry)],
    [
      'parameters-changed',
      (entry) => isFailureCopy(entry) && !isOld(entry) && isRedefined(ledger, resource, node, entry),
    ],
  ];
  for (const entry of log)
    for (const [cause, applies] of reasons) if (applies(entry)) return { isOutdated, clearing: { cause, entry } };
  return { isOutdated, clearing: null };
}
