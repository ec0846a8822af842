/**
 * Writes advice for a real cluster that is run with the crm shell. Unlike `withCrm`, it counts on SSH keys between the
 * nodes, as that shell does, and also knows the commands that a sentence only names.
 */
import { withCrm } from '../machine/packages/debian/crm-commands';
import { inBoth, type Translated } from '../text/translated';

type Rewrite = readonly [pcs: RegExp, crm: string | ((...groups: string[]) => string)];

const PUSH = 'crm corosync push';

/** One command for each word, or a single one if there are none. */
const forEach = (words: string, command: (word: string) => string): string =>
  words
    .trim()
    .split(' ')
    .map((word) => command(word).trimEnd())
    .join(' && ');

function nodeSetting(level: string, node: string, setting: string): string {
  const [, name, value] = /^([^=]+)=(.*)$/.exec(setting) ?? [];
  return `crm node ${level} ${node} ${value ? `set ${name} ${value}` : `delete ${name}`}`;
}

/** Advice moves a member within its group. That takes one commit, or the cluster would act on the group without it. */
export const withCrmReordering = (line: string): string =>
  line.replace(
    /\bpcs resource group add (\S+) (\S+) --(before|after) ([\w.-]+)/g,
    String.raw`printf '%s\n' 'modgroup $1 remove $2' 'modgroup $1 add $2 $3 $4' commit | crm configure`,
  );

const NODES: readonly Rewrite[] = [
  [/^node unstandby((?: [\w.-]+)*)$/, (nodes) => forEach(nodes, (node) => `crm node online ${node}`)],
  [/^node unmaintenance((?: [\w.-]+)*)$/, (nodes) => forEach(nodes, (node) => `crm node ready ${node}`)],
  [/^node attribute (\S+) ([^\s=]+=.*)$/, (node, setting) => nodeSetting('attribute', node, setting)],
  [/^node utilization (\S+) (.+)$/, (node, all) => forEach(all, (one) => nodeSetting('utilization', node, one))],
  [/^node (attribute|utilization)$/, 'crm node $1'],
];

const CLUSTER: readonly Rewrite[] = [
  [/^cluster (start|stop|enable|disable)( --all|(?: \w[\w.-]*)*)(?: --force| --wait=\d+)?$/, 'crm cluster $1$2'],
  [/^cluster sync$/, PUSH],
  [/^cluster report$/, 'crm report'],
  [/^cluster cib$/, 'cibadmin --query'],
  [
    /^cluster config update totem (\w+)=$/,
    String.raw`sed -i '/^\s*$1:/d' /etc/corosync/corosync.conf && ${PUSH} && crm corosync reload`,
  ],
  [/^quorum update (\w+)=(\w+)$/, `crm corosync set quorum.$1 $2 && ${PUSH}`],
  [/^quorum device status$/, 'corosync-qdevice-tool -sv'],
  [/^quorum device remove$/, 'crm cluster remove --qdevice'],
  [/^property set ([\w-]+)=$/, 'crm_attribute --name $1 --delete'],
];

const RESOURCES: readonly Rewrite[] = [
  [/^resource defaults update ([\w-]+)=$/, 'crm_attribute --type rsc_defaults --name $1 --delete'],
  [/^resource op defaults update ([\w-]+)=$/, 'crm_attribute --type op_defaults --name $1 --delete'],
  [/^resource op defaults update (.+)$/, 'crm configure op_defaults $1'],
  [/^resource manage --monitor( \S+|)$/, 'crm resource manage$1'],
  // The crm shell has no command that enables a monitor.
  [/^resource manage (\S+) --monitor$/, 'crm configure edit $1'],
  [/^resource update (\S+) op monitor interval=(\w+)$/, 'crm configure monitor $1 $2'],
  [/^resource op add (\S+) monitor interval=(\w+) role=(\w+)$/, 'crm configure monitor $1:$3 $2'],
  [/^(?:resource|stonith) enable$/, 'crm resource start'],
  [/^resource move$/, 'crm resource move'],
  [/^resource describe$/, 'crm ra info'],
  [/^stonith create$/, 'crm configure primitive ID stonith:AGENT'],
  [/^stonith update$/, 'crm resource param'],
  [/^stonith level$/, 'crm configure fencing_topology'],
  [/^stonith level clear target (\S+)$/, `cibadmin --delete-all --force --xpath "//fencing-level[@target='$1']"`],
  [/^stonith sbd enable$/, 'crm cluster init sbd'],
  [/^status nodes$/, 'crm status'],
];

const CONSTRAINTS: readonly Rewrite[] = [
  [/^constraint (location|colocation|order)(?: add)?$/, 'crm configure $1'],
  [/^constraint delete$/, 'crm configure delete'],
  [/^constraint order (\S+) then start (\S+)$/, 'crm configure order $1-before-$2 Mandatory: $1 $2'],
  [
    /^constraint order promote (\S+) then start (\S+)$/,
    'crm configure order $1-before-$2 Mandatory: $1:promote $2:start',
  ],
  [/^constraint colocation add (\S+) with (\S+)$/, 'crm configure colocation $1-with-$2 inf: $1 $2'],
  [/^constraint colocation add (\S+) with Promoted (\S+)$/, 'crm configure colocation $1-with-$2 inf: $1 $2:Promoted'],
  [/^constraint location (\S+) rule score=-INFINITY '(.+)'$/, 'crm configure location $1-rule $1 rule -inf: $2'],
  [
    /^constraint location (\S+) prefers (\S+ .+)$/,
    (id, scores) => forEach(scores, (score) => withCrm(`pcs constraint location ${id} prefers ${score}`)),
  ],
];

const REWRITES = [...NODES, ...CLUSTER, ...RESOURCES, ...CONSTRAINTS];

function rewritten(call: string): string {
  const words = call.slice('pcs '.length);
  const [pattern, crm] = REWRITES.find(([each]) => each.test(words)) ?? [];
  if (!pattern || !crm) return withCrm(withCrmReordering(call));

  return typeof crm === 'string' ? words.replace(pattern, crm) : crm(...(pattern.exec(words) ?? []).slice(1));
}

/** A command without a counterpart stays as it is. */
export const crmCommand = (line: string): string => line.replace(/(?<=^|&& |; )pcs .*?(?= &&|;|$)/g, rewritten);

/** Rewrites the commands that a sentence has in backticks or quotation marks. */
export const crmSentence = (text: string): string =>
  text.replace(/([`"])(pcs [^`"]+)\1/g, (_, mark, command) => mark + crmCommand(command) + mark);

export const crmAdvice = (text: Translated): Translated => inBoth((language) => crmSentence(text[language]));
