/** Evaluates a history entry in the light of on-fail and failure expiry, and records the resulting bans. */

import { Execution, Exit, type HistoryEntry, type OnFail } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { banTargetOf } from '../../model/tree';
import type { Event } from './fold';
import type { Ledger } from './ledger';
import { isProbe } from './operation-log';
import { exitOf, isAnsweredProbe, type Result, resultOf } from './results';

export interface Assessment extends Event, Pick<Result, 'rulesOut'> {
  /** Whether the entry is a failure that is treated as a success, as with on-fail=ignore. */
  readonly excused: boolean;
}

const LASTING: readonly OnFail[] = ['stop', 'standby', 'fence', 'migrate'];

const isKeyedBy = ({ xml, key, task, intervalMs }: HistoryEntry, { baseId }: Primitive): boolean =>
  xml.attributes.operation_key !== undefined || key.replace(/:\d+_/, '_') === `${baseId}_${task}_${intervalMs}`;

export function verdictOn(
  { configuration: { definitions } }: Ledger,
  resource: Primitive,
  node: Node,
  entry: HistoryEntry,
  isOutdated: boolean,
): Assessment {
  const { outcome, reported, rulesOut } = resultOf(entry, resource);
  const plain: Assessment = {
    entry,
    outcome,
    reported,
    rulesOut,
    onFail: 'ignore',
    roleLimit: null,
    lasting: false,
    excused: false,
  };
  if (isOutdated && exitOf(entry) !== entry.expected && !isAnsweredProbe(entry))
    return { ...plain, outcome: 'expired', rulesOut: null };
  if (outcome !== 'failure') return plain;

  // The `op` is looked up by the entry's key. Very old entries have only an id, which may name the resource
  // differently.
  const asked = isKeyedBy(entry, resource)
    ? definitions.operation(resource, entry.task, entry.intervalMs, node).onFail
    : definitions.defaultOnFail(resource, entry.task, entry.intervalMs);
  // A resource whose agent is missing must leave the node, even with on-fail=ignore.
  const onFail = asked === 'ignore' && entry.execution === Execution.NotInstalled ? 'migrate' : asked;
  // A failed stop inside a container is ignored, because restarting the container stops the resource.
  if (onFail === 'ignore' || (onFail === 'restart-container' && entry.task === 'stop'))
    return { ...plain, onFail, outcome: 'success', rulesOut: null, excused: true };
  const waitsToReconnect = onFail === 'reconnect' && resource.reconnectIntervalMs > 0;
  const ownLimit = entry.task === 'promote' ? Role.Unpromoted : null;
  return {
    ...plain,
    onFail,
    roleLimit: onFail === 'stop' || waitsToReconnect ? Role.Stopped : ownLimit,
    lasting: waitsToReconnect || LASTING.includes(onFail),
  };
}

function reportFailure(ledger: Ledger, resource: Primitive, node: Node, { entry, rulesOut }: Assessment): void {
  const { findings } = ledger.configuration.reader;
  const about = { resource, node, entry };
  const isHard = rulesOut !== null && entry.execution !== Execution.NotInstalled;
  if (entry.task === 'stop') ledger.ban(resource, node, 'failed-stop', entry.key);
  findings.push({ kind: 'unexpected-result', ...about });
  if (isHard) findings.push({ kind: 'hard-failure', everywhere: rulesOut === 'cluster', ...about });
  if (entry.execution === Execution.NotConnected && node.connection) ledger.markFailed(node.connection);
}

function notePending(ledger: Ledger, resource: Primitive, node: Node, entry: HistoryEntry): void {
  const status = ledger.status(resource);
  if (entry.task === 'start') status.startPending = true;
  if (isProbe(entry) || entry.task === 'notify') return;
  status.pending ??= { node, entry };
  status.pendingOn ??= node;
}

export function limitRole(ledger: Ledger, resource: Primitive, limit: Role): void {
  const status = ledger.status(resource);
  status.roleLimit = Math.min(status.roleLimit ?? limit, limit) as Role;
}

const isHopelessStop = ({ task, exit, execution }: HistoryEntry): boolean =>
  task === 'stop' && execution === Execution.Done && exit >= Exit.InvalidArguments && exit <= Exit.NotInstalled;

/** Records the effects of an entry that persist after recovery: failed actions, findings and bans. */
export function enterVerdict(ledger: Ledger, resource: Primitive, node: Node, verdict: Assessment): void {
  const { entry, outcome, onFail, roleLimit, rulesOut, excused } = verdict;
  const { findings } = ledger.configuration.reader;
  if (isHopelessStop(entry) && !ledger.canFence(node)) {
    ledger.block(resource, 'failure');
    findings.push({ kind: 'stop-failed-unfenced', resource, node, entry });
  }
  if (outcome === 'pending') notePending(ledger, resource, node, entry);
  if (roleLimit === Role.Stopped) limitRole(ledger, resource, roleLimit);
  if (outcome === 'expired') findings.push({ kind: 'failure-expired', resource, node, entry });
  if (excused) ledger.status(resource).failureIgnored = true;
  if (excused || outcome === 'failure') ledger.list({ resource, node, entry, onFail });
  if (outcome === 'failure') reportFailure(ledger, resource, node, verdict);
  if (roleLimit === Role.Stopped) ledger.ban(banTargetOf(resource), null, 'on-fail', entry.key);
  if (rulesOut) ledger.ban(banTargetOf(resource), rulesOut === 'node' ? node : null, 'hard-failure', entry.key);
}
