/** Findings in the words of the scheduler's log. */

import { rcText } from '../exit-status';
import { fencingText } from './graph/summary';
import type { Finding } from './model/findings';
import { Exit, type HistoryEntry } from './model/history';
import type { Resource } from './model/resource';
import { answerableFor } from './model/tree';

export interface LogLine {
  readonly level: 'error' | 'warning' | 'notice';
  readonly text: string;
}

const RECOVERY: Readonly<Record<Resource['multipleActive'], string>> = {
  stop_start: 'attempting recovery',
  block: 'waiting for an administrator',
  stop_only: 'shutting it down',
  stop_unexpected: 'stopping unexpected instances',
};

function resultText({ exit, xml }: HistoryEntry): string {
  const reason = xml.attributes['exit-reason'];
  return reason ? `${rcText(exit)}: ${reason}` : rcText(exit);
}

const warning = (text: string): LogLine => ({ level: 'warning', text });

/** Null for a finding that is not logged. */
export function logLine(finding: Finding): LogLine | null {
  switch (finding.kind) {
    case 'configuration':
      return { level: finding.level, text: finding.message };
    case 'no-quorum':
      return warning('Fencing and resource management disabled due to lack of quorum');
    case 'fencing': {
      const { node, cause, possible } = finding;
      if (node.kind === 'guest') {
        const machine = node.connection?.container?.id;
        return warning(
          `Guest node ${node.name} will be fenced (by recovering its guest resource ${machine}): ${fencingText(cause)}`,
        );
      }
      const kind = node.kind === 'remote' ? 'Remote' : 'Cluster';
      return warning(`${kind} node ${node.name} ${possible ? 'will be fenced' : 'is unclean'}: ${fencingText(cause)}`);
    }
    case 'fencing-scheduled':
      return warning(`Scheduling node ${finding.node.name} for fencing`);
    case 'fencing-impossible':
      return warning(`Node ${finding.node.name} is unclean but cannot be fenced`);
    case 'node-offline':
      return warning(`${finding.key} on ${finding.node.name} is unrunnable (node is offline)`);
    case 'active-orphan':
      return warning(`Detected active orphan ${finding.resource.id} running on ${finding.node.name}`);
    case 'migration-threshold': {
      const { resource, node } = finding;
      return warning(
        `${resource.id} cannot run on ${node.name} due to reaching migration threshold (clean up resource to allow again)`,
      );
    }
    case 'hard-failure': {
      const { resource, node, entry, everywhere } = finding;
      const where = everywhere ? 'anywhere because of fatal' : `on ${node.name} because of hard`;
      const level = !everywhere && entry.exit === Exit.NotInstalled ? 'notice' : 'error';
      return {
        level,
        text: `Preventing ${answerableFor(resource).id} from restarting ${where} failure (${resultText(entry)})`,
      };
    }
    case 'multiple-active': {
      const { agent, id, status, multipleActive } = finding.resource;
      const text = `${agent.class} resource ${id} might be active on ${status.activeOn.length} nodes (${RECOVERY[multipleActive]})`;
      return { level: 'error', text };
    }
    default:
      return null;
  }
}
