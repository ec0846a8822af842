import type { Command } from './exercise';

/** What a lab may begin with. */
export interface Start {
  readonly world: string;
  /** The text of before.sh. */
  readonly before?: string;
}

/** Prepared clusters, each with the names of its resources. An exercise that uses one without creating it may fit there. */
const PREPARED: readonly (readonly [world: string, names: RegExp])[] = [
  ['after-practice-trio', /\b(vip|website|web)\b/],
  ['after-web', /\bweb\b/],
  ['after-volume', /\b(shop|fs|lvm)\b/],
  ['after-locking', /\bdlm\b|gfs2/],
  ['after-mirror-cluster', /drbd/],
  ['after-apache', /\bha_\w+/],
];

const INSTALLATION = /\b(dnf|yum|apt(-get)?) [^;&\n]*/g;

/** A package's name isn't a use of its command. */
export const withoutPackages = (commands: string): string => commands.replace(INSTALLATION, '');

/** The worlds in which an exercise may begin, the likeliest first. `nodes` are those that it speaks of. */
export function startsFor(commands: readonly Command[], nodes: readonly string[]): Start[] {
  const all = commands.flatMap(({ command, input }) => [command, ...input]).join('\n');
  const typed = withoutPackages(all);
  const hasDisks = /\/dev\/sd[b-d]/.test(typed) && !/\b(targetcli|iscsiadm)\b/.test(typed);
  const hasArbiter = /\bqdevice\b|quorum device/.test(all);
  const plain = hasArbiter ? 'qdevice' : hasDisks ? 'san' : 'ready';

  if (!/\b(pcs (?!host|qdevice)|crm_\w+|corosync-)/.test(typed) || /pcs cluster setup/.test(typed)) {
    const logsIn = /\biscsiadm\b/.test(typed) && !/\btargetcli\b/.test(typed);
    const preparesMachines = /\b(nmcli|virsh|virt-\w+)\b/.test(typed) && !/\bpcs /.test(typed);
    const installsPcs = /\bpcs\b/.test(all) && !/\bpcs /.test(typed);
    const worlds = [
      ...(logsIn ? ['after-target'] : []),
      ...(preparesMachines ? ['bare'] : []),
      ...(installsPcs ? ['after-net'] : []),
      plain,
    ];
    return worlds.map((world) => ({ world }));
  }
  const prepared = PREPARED.filter(([, names]) => names.test(typed)).map(([world]) => ({ world }));
  return [clusterFor(typed, plain, nodes), ...prepared];
}

/** A cluster as the exercise expects it: with its nodes' names, and with fencing unless that is the task. */
function clusterFor(typed: string, world: string, nodes: readonly string[]): Start {
  const domain = /pcs .*\bnode\d\.example\.com/.test(typed) ? '.example.com' : '';
  const setsUpFencing = /pcs stonith (create|sbd)/.test(typed);
  if (nodes.length === 3 && domain === '' && !setsUpFencing && world !== 'qdevice')
    return { world: world === 'san' ? 'after-shared' : 'after-trio' };

  const names = nodes.map((node) => node + domain);
  const plugs = nodes.map((node) => `${node}${domain}:${node}`).join(';');
  const lines = [
    `node1-${nodes.length}# dnf -y --enablerepo=highavailability install fence-agents-virsh`,
    `node1# pcs host auth -u hacluster -p centos ${names.join(' ')}`,
    `node1# pcs cluster setup lab ${names.join(' ')} --start --enable --wait=120`,
    ...(setsUpFencing
      ? []
      : [
          `node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='${plugs}' pcmk_delay_max=5 --wait`,
        ]),
  ];
  return { world, before: lines.map((line) => `${line}\n`).join('') };
}

const COUNT_WORDS: Readonly<Record<number, readonly [en: string, ko: string]>> = {
  2: ['both|two', '두|양쪽'],
  3: ['three', '세'],
  4: ['four', '네'],
};

/** Whether a text says that there are so many nodes. */
export function givesNodeCount(text: string, count: number): boolean {
  const [en, ko] = COUNT_WORDS[count] ?? [count, count];
  const forms = [
    `\\b(${en})[ -](cluster )?(nodes?|servers|machines|hosts)\\b`,
    `\\b${count}[ -]node`,
    `(${ko}|${count}) ?노드`,
    `(노드|서버)[^.\\n]* (${ko}|${count}) ?대`,
  ];
  return new RegExp(forms.join('|'), 'i').test(text);
}

/** The nodes of the cluster that an exercise assumes. Unless it says that there are two, there are at least three. */
export function assumedNodes(text: string, named: readonly string[]): string[] {
  const isPair = givesNodeCount(text, 2) || /\bcluster (of|consists of) node1\S* and node2\b/i.test(text);
  const highest = Math.max(isPair ? 2 : 3, ...named.map((name) => Number(name.at(-1))));
  return Array.from({ length: highest }, (_, at) => `node${at + 1}`);
}
