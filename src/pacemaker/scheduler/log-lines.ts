/** Formats findings as scheduler log messages. */

import { strftime } from '../../machine/strftime';
import { rcText } from '../exit-status';
import type { Release } from '../release/types';
import { fencingText } from './graph/summary';
import type { Finding } from './model/findings';
import { Exit, type HistoryEntry } from './model/history';
import type { Demand, Resource } from './model/resource';
import { banTargetOf } from './model/tree';

export interface LogLine {
  readonly level: 'error' | 'warning' | 'notice' | 'info';
  readonly text: string;
  /** Extra details that pacemaker.log appends after a `|`. */
  readonly details?: string;
}

const RECOVERY: Readonly<Record<Resource['multipleActive'], string>> = {
  stop_start: 'attempting recovery',
  block: 'waiting for an administrator',
  stop_only: 'shutting it down',
  stop_unexpected: 'stopping unexpected instances',
};

function resultText({ exit, xml }: HistoryEntry, release?: Release): string {
  const reason = xml.attributes['exit-reason'];
  return reason ? `${rcText(exit, release)}: ${reason}` : rcText(exit, release);
}

const detailsOf = ({ exit, id }: HistoryEntry) => `rc=${exit} id=${id}`;

const timeText = ({ changedAt }: HistoryEntry, zoneMs: number) =>
  strftime('%b %e %T %Y', (changedAt ?? 0) * 1000 + zoneMs);

const CLEARED_BECAUSE: Readonly<Partial<Record<Demand['cause'], string>>> = {
  'failure-expired': 'it expired',
  'parameters-changed': 'resource parameters have changed',
  orphan: 'it is orphaned',
  'reconnect-interval': 'reconnect interval is set',
};

const error = (text: string): LogLine => ({ level: 'error', text });
const warning = (text: string): LogLine => ({ level: 'warning', text });
const notice = (text: string): LogLine => ({ level: 'notice', text });

const WITHHELD = {
  resources: notice('No fencing will be done until there are resources to manage'),
  quorum: notice('Unclean nodes will not be fenced until quorum is attained or no-quorum-policy is set to ignore'),
  fencing: warning(
    'Resource functionality and data integrity cannot be guaranteed (configure, enable, and test fencing to correct this)',
  ),
};

type Of<Kind> = Extract<Finding, { kind: Kind }>;

/** Fencing causes related to membership, for which the log adds a separate "is unclean" line. */
const MEMBERSHIP = [
  'never-seen',
  'left-cluster',
  'controller-lost',
  'membership-refused',
  'unexpectedly-down',
  'unknown-state',
  'requested',
];

function fencingLines({ node, cause, possible }: Of<'fencing'>): LogLine[] {
  const why = fencingText(cause);
  const guest = node.connection?.container?.id;
  if (node.kind === 'guest')
    return [warning(`Guest node ${node.name} will be fenced (by recovering its guest resource ${guest}): ${why}`)];
  const kind = node.kind === 'remote' ? 'Remote' : 'Cluster';
  const line = warning(`${kind} node ${node.name} ${possible ? 'will be fenced' : 'is unclean'}: ${why}`);
  return MEMBERSHIP.includes(cause.kind) ? [line, warning(`${node.name} is unclean`)] : [line];
}

function unexpectedResultLines(
  { resource, node, entry }: Of<'unexpected-result'>,
  zoneMs: number,
  release?: Release,
): LogLine[] {
  const isProbe = entry.task === 'monitor' && entry.intervalMs === 0;
  const what = `${isProbe ? 'probe' : entry.task} of ${resource.id} on ${node.name}`;
  const text = `Unexpected result (${resultText(entry, release)}) was recorded for ${what} at ${timeText(entry, zoneMs)}`;
  const line = { ...warning(text), details: detailsOf(entry) };
  const isAnswer = [Exit.Success, Exit.NotRunning, Exit.Promoted].some((exit) => exit === entry.exit);
  const advice = `If it is not possible for ${resource.id} to run on ${node.name}, see the resource-discovery option for location constraints`;
  return isProbe && !isAnswer ? [line, notice(advice)] : [line];
}

function hardFailureLine({ resource, node, entry, everywhere }: Of<'hard-failure'>, release?: Release): LogLine {
  const where = everywhere ? 'anywhere because of fatal' : `on ${node.name} because of hard`;
  const text = `Preventing ${banTargetOf(resource).id} from restarting ${where} failure (${resultText(entry, release)})`;
  const level = !everywhere && entry.exit === Exit.NotInstalled ? 'notice' : 'error';
  return { level, text, details: detailsOf(entry) };
}

function cleanUpLines({ task, resource, node, cause }: Demand): LogLine[] {
  if (task === 'clear-history')
    return cause === 'orphan' ? [notice(`Scheduling clean-up of ${resource.id} on ${node.name}`)] : [];
  const because = CLEARED_BECAUSE[cause];
  return because ? [notice(`Clearing failure of ${resource.id} on ${node.name} because ${because}`)] : [];
}

/** The log lines for a finding. `zoneMs` is the local time zone's offset from UTC. */
export function logLines(finding: Finding, zoneMs = 0, release?: Release): LogLine[] {
  switch (finding.kind) {
    case 'configuration':
      return [{ level: finding.level, text: finding.message }];
    case 'quorum-policy':
      return [notice(`On loss of quorum: ${finding.policy === 'ignore' ? 'Ignore' : 'Fence all remaining nodes'}`)];
    case 'no-quorum':
      return [warning('Fencing and resource management disabled due to lack of quorum')];
    case 'fencing':
      return fencingLines(finding);
    case 'fencing-without-quorum':
      return [notice(`We can fence ${finding.node.name} without quorum because they're in our membership`)];
    case 'fencing-scheduled':
      return [warning(`Scheduling node ${finding.node.name} for fencing`)];
    case 'fencing-impossible':
      return [warning(`Node ${finding.node.name} is unclean but cannot be fenced`)];
    case 'fencing-withheld':
      return [WITHHELD[finding.lacks]];
    case 'implicit-stop':
      return [
        notice(`Stop of failed resource ${finding.resource.id} is implicit after ${finding.node.name} is fenced`),
      ];
    case 'node-offline':
      return [warning(`${finding.key} on ${finding.node.name} is unrunnable (node is offline)`)];
    case 'active-orphan':
      return [warning(`Detected active orphan ${finding.resource.id} running on ${finding.node.name}`)];
    case 'migration-threshold': {
      const { resource, node } = finding;
      return [
        warning(
          `${resource.id} cannot run on ${node.name} due to reaching migration threshold (clean up resource to allow again)`,
        ),
      ];
    }
    case 'unexpected-result':
      return unexpectedResultLines(finding, zoneMs, release);
    case 'hard-failure':
      return [hardFailureLine(finding, release)];
    case 'stop-failed-unfenced': {
      const { resource, node, entry } = finding;
      return [
        error(
          `No further recovery can be attempted for ${resource.id} because ${entry.task} on ${node.name} failed (${resultText(entry, release)}) at ${timeText(entry, zoneMs)}`,
        ),
      ];
    }
    case 'failure-expired': {
      const { entry, node } = finding;
      return entry.intervalMs > 0
        ? [notice(`Rescheduling ${entry.key} after failure expired on ${node.name}`)]
        : [notice(`Ignoring expired ${entry.key} failure on ${node.name}`)];
    }
    case 'clean-up':
      return cleanUpLines(finding.demand);
    case 'nowhere-to-run':
      return [{ level: 'info', text: `Resource ${finding.resource.id} cannot run anywhere` }];
    case 'multiple-active': {
      const { agent, id, status, multipleActive } = finding.resource;
      return [
        error(
          `${agent.class} resource ${id} might be active on ${status.activeOn.length} nodes (${RECOVERY[multipleActive]})`,
        ),
        notice('See https://wiki.clusterlabs.org/wiki/FAQ#Resource_is_Too_Active for more information'),
      ];
    }
  }
}
