/** The log lines that Pacemaker 3.0.0 words differently from 2.1.5, as recorded on Debian 13. */

import { entryOf } from '../../../kernel/records';
import { readableDuration } from '../../time';

type Rewording = readonly [before: RegExp, after: string];

const CLUSTER_LAYER: Rewording = [/^(Connecting to corosync cluster) infrastructure/, '$1 layer'];

const REWORDINGS: Readonly<Record<string, readonly Rewording[]>> = {
  attrd: [
    [/^Setting \S+\]/, '$& in instance_attributes'],
    [/^(Removing all \S+ attributes for) peer loss/, '$1 node loss'],
    [/^Lost connection to cluster layer/, 'Lost connection to Corosync process group'],
  ],
  based: [CLUSTER_LAYER],
  controld: [CLUSTER_LAYER, [/^(Requesting fencing \(\w+\)) of node/, '$1 targeting node']],
  fenced: [
    [/^(Action .* on behalf of \S+): complete/, '$1: Done'],
    [/^(Operation .* for \S+: [\w ]+) \(complete/, '$1 (Done'],
  ],
  pacemakerd: [
    [/^Stopping (pacemaker-\w+)/, 'Stopping subdaemon $1'],
    [/^Respawning (pacemaker-\w+) subdaemon/, 'Respawning subdaemon $1'],
  ],
};

/** The lines that are gone, or that only a more detailed log has. */
const DROPPED: Readonly<Record<string, RegExp>> = {
  based: /^Additional logging/,
  controld: /^(Additional logging|Cluster does not have watchdog|Disconnected from the (executor|CIB manager))/,
  execd: /^Additional logging/,
  schedulerd: /^Additional logging/,
};

const AGENT_OUTPUT = /^(\S+@\S+ output) \[ (.*) \]$/;
const RESCHEDULING = /^Rescheduling (\S+)_([a-z-]+)_(\d+) after failure expired on (\S+)/;

export function reword(daemon: string, text: string): string[] {
  if (entryOf(DROPPED, daemon)?.test(text)) return [];
  const [, source, output] = AGENT_OUTPUT.exec(text) ?? [];
  if (output !== undefined) return output.split('\\n').flatMap((line) => (line ? `${source} [ ${line} ]` : []));
  const [, resource, action, interval, node] = RESCHEDULING.exec(text) ?? [];
  if (interval !== undefined) {
    const operation = `${readableDuration(Number(interval), true)}-interval ${action}`;
    return [`Rescheduling ${operation} of ${resource} on ${node} after failure expired`];
  }
  return [(entryOf(REWORDINGS, daemon) ?? []).reduce((line, [before, after]) => line.replace(before, after), text)];
}
