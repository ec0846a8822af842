/** The log lines that Pacemaker 3.0.0 words differently from 2.1.5, as recorded on Debian 13. */

import { readableDuration } from '../../time';

type Rewording = readonly [before: RegExp, after: string];

const CLUSTER_LAYER: Rewording = [/^(Connecting to corosync cluster) infrastructure/, '$1 layer'];

const REWORDINGS: Readonly<Record<string, readonly Rewording[]>> = {
  attrd: [
    [/^Setting \S+\]/, '$& in instance_attributes'],
    [/^(Removing all \S+ attributes for) peer loss/, '$1 node loss'],
  ],
  based: [CLUSTER_LAYER],
  controld: [CLUSTER_LAYER, [/^(Requesting fencing \(\w+\)) of node/, '$1 targeting node'], [/\\n \]$/, ' ]']],
  fenced: [
    [/^(Action .* on behalf of \S+): complete/, '$1: Done'],
    [/^(Operation .* for \S+: [\w ]+) \(complete/, '$1 (Done'],
  ],
  pacemakerd: [[/^Stopping pacemaker-/, 'Stopping subdaemon pacemaker-']],
};

/** The lines that are gone, or that only a more detailed log has. */
const DROPPED: Readonly<Record<string, RegExp>> = {
  based: /^Additional logging/,
  controld: /^(Additional logging|Cluster does not have watchdog|Disconnected from the (executor|CIB manager))/,
  execd: /^Additional logging/,
  schedulerd: /^Additional logging/,
};

/** A recurring operation is named in words instead of by its key. */
const inWords = (text: string) =>
  text.replace(
    /^Rescheduling (\S+)_([a-z-]+)_(\d+) after failure expired on (\S+)/,
    (_, resource, action, interval, node) =>
      `Rescheduling ${readableDuration(Number(interval), true)}-interval ${action} of ${resource} on ${node} after failure expired`,
  );

export function reword(daemon: string, text: string): string | null {
  if (DROPPED[daemon]?.test(text)) return null;
  return (REWORDINGS[daemon] ?? []).reduce((line, [before, after]) => line.replace(before, after), inWords(text));
}
