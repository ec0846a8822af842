/** The log lines that Pacemaker 3.0.0 words differently from 2.1.5, as recorded on Debian 13. */

type Rewording = readonly [before: RegExp, after: string];

const CLUSTER_LAYER: Rewording = [/^(Connecting to corosync cluster) infrastructure/, '$1 layer'];

const REWORDINGS: Readonly<Record<string, readonly Rewording[]>> = {
  attrd: [
    [/^Setting \S+\]/, '$& in instance_attributes'],
    [/^(Removing all \S+ attributes for) peer loss/, '$1 node loss'],
  ],
  based: [CLUSTER_LAYER],
  controld: [CLUSTER_LAYER, [/^(Requesting fencing \(\w+\)) of node/, '$1 targeting node']],
  fenced: [
    [/^(Action .* on behalf of \S+): complete/, '$1: Done'],
    [/^(Operation .* for \S+: [\w ]+) \(complete/, '$1 (Done'],
  ],
  pacemakerd: [[/^Stopping pacemaker-/, 'Stopping subdaemon pacemaker-']],
};

export function reword(daemon: string, text: string): string {
  return (REWORDINGS[daemon] ?? []).reduce((line, [before, after]) => line.replace(before, after), text);
}
