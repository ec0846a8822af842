/** An entry as an event of the fold, and what it implies beyond the resource's state on the node. */

import { Execution, Exit, type HistoryEntry, type OnFail } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { answerableFor } from '../../model/tree';
import { isProbe } from './entries';
import { hasExpired } from './expiry';
import type { Event } from './fold';
import type { Ledger } from './ledger';
import { type Result, resultOf } from './results';

/** Responses that reach beyond the resource's own recovery. */
const LASTING: readonly OnFail[] = ['migrate', 'stop', 'standby', 'fence'];

function notePending(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): void {
  const status = ledger.status(resource);
  status.startPending ||= entry.task === 'start';
  if (!isProbe(entry) && entry.task !== 'notify') status.pending ??= { node, entry };
  const target = ledger.configuration.nodes.named(entry.xml.attributes.migrate_target);
  if (entry.task === 'migrate_to' && node.unclean && target)
    ledger.demand('stop', resource, target, 'migration', entry);
}

function failureEvent(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry, result: Result): Event {
  const { reader, definitions } = ledger.configuration;
  const about = { resource, node, entry };
  let { onFail } = definitions.operation(resource, entry.task, entry.intervalMs, node);
  const isAgentMissing = entry.execution === Execution.NotInstalled;
  if (onFail === 'ignore' && isAgentMissing) onFail = 'migrate';
  ledger.list({ ...about, onFail });

  if (
    entry.task === 'stop' &&
    result.rulesOut === 'node' &&
    entry.execution !== Execution.NotInstalled &&
    !ledger.canFence(node)
  ) {
    reader.findings.push({ kind: 'stop-failed-unfenced', ...about });
    ledger.block(resource, 'failure');
  }
  if (entry.execution === Execution.NotConnected && node.connection && !node.connection.unmanaged)
    ledger.breakDown(node.connection);

  // A stop that fails inside a container is made up for by stopping the container.
  if (onFail === 'ignore' || (onFail === 'restart-container' && entry.task === 'stop')) {
    ledger.status(resource).failureIgnored = true;
    const reported = entry.expected === Exit.NotRunning ? Role.Stopped : result.reported;
    return { entry, outcome: 'success', reported, onFail, roleLimit: null, lasting: false };
  }

  reader.findings.push({ kind: 'unexpected-result', ...about });
  const reconnectsLater = onFail === 'reconnect' && resource.reconnectIntervalMs > 0;
  const staysDown = onFail === 'stop' || reconnectsLater;
  if (entry.task === 'stop') ledger.ban(resource, node, 'failed-stop', entry.key);
  if (staysDown) ledger.ban(answerableFor(resource), null, 'on-fail', entry.key);
  if (result.rulesOut) {
    const everywhere = result.rulesOut === 'cluster';
    if (!isAgentMissing) reader.findings.push({ kind: 'hard-failure', everywhere, ...about });
    ledger.ban(answerableFor(resource), everywhere ? null : node, 'hard-failure', entry.key);
  }
  const roleLimit = staysDown ? Role.Stopped : entry.task === 'promote' ? Role.Unpromoted : null;
  return {
    entry,
    outcome: 'failure',
    reported: result.reported,
    onFail,
    roleLimit,
    lasting: reconnectsLater || LASTING.includes(onFail),
  };
}

export function eventOf(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): Event {
  const result = resultOf(entry, resource);
  const { reported } = result;
  const outcome = hasExpired(ledger, resource, node, entry) ? 'expired' : result.outcome;
  if (outcome === 'expired')
    ledger.configuration.reader.findings.push({ kind: 'failure-expired', resource, node, entry });
  if (outcome === 'failure') return failureEvent(ledger, resource, node, entry, result);
  if (outcome === 'pending') notePending(ledger, resource, node, entry);
  if (outcome === 'unavailable') ledger.ban(answerableFor(resource), node, 'hard-failure', entry.key);
  return { entry, outcome, reported, onFail: 'ignore', roleLimit: null, lasting: false };
}
