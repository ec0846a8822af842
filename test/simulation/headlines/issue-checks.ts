/** How a student would confirm each of the judge's issues. */
import type { IssueWording, Statement } from '../../../src/pages/student/topology/statements/statement';
import type { Terminal } from './terminal';

type IssueCheck = (issue: Statement<'issue'>, terminal: Terminal) => Promise<boolean>;

export async function every<Item>(items: readonly Item[], holds: (item: Item) => Promise<boolean>): Promise<boolean> {
  for (const item of items) if (!(await holds(item))) return false;
  return items.length > 0;
}

const eachNode =
  (holds: (node: string, terminal: Terminal) => Promise<boolean>): IssueCheck =>
  ({ nodes }, terminal) =>
    every(nodes, (node) => holds(node, terminal));

const nodeShown = (pattern: (node: string) => string) =>
  eachNode((node, terminal) => terminal.statusShows(pattern(node)));

const resourceShown =
  (pattern: (id: string) => string): IssueCheck =>
  ({ subject }, terminal) =>
    every(subject, (id) => terminal.statusShows(pattern(id)));

export const printedSomewhere = async (terminal: Terminal, command: string, pattern: RegExp) =>
  (await terminal.everywhere(command)).some((text) => pattern.test(text));

const printed =
  (command: string, pattern: RegExp): IssueCheck =>
  (_, terminal) =>
    printedSomewhere(terminal, command, pattern);

const printedOnNodes = (command: string, pattern: RegExp) =>
  eachNode(async (node, terminal) => pattern.test(await terminal.output(node, command)));

const isOffline = async (node: string, terminal: Terminal) =>
  (await terminal.statusShows(`Node ${node}\\b.*(OFFLINE|offline|pending|UNCLEAN)`)) ||
  !(await terminal.output(node, 'timeout 1 crm_mon -1 -R')).match(new RegExp(`Node ${node}\\b.*: online`));

export const pendingFencing = (node: string) => `(reboot|turning off) of ${node} pending`;
const failedFencing = (node: string) => `(reboot|turning off) of ${node} failed`;

/** The move is forced, so a node that could run the service would. */
const refusesMove: IssueCheck = ({ subject, nodes }, terminal) =>
  every(nodes, async (node) => {
    const id = subject[0];
    const move = `crm_resource -r ${id} --move -N $(crm_node -n) >/dev/null; sleep 60; crm_resource -r ${id} --locate`;
    const result = await terminal.run(node, move);
    if (!result?.stdout.includes(node)) return true;

    return (await terminal.after(result).serviceReplies()).some((reply) => reply !== 'right');
  });

/** Tries each of a node's levels, or else each of its devices, without the others. */
async function hasBrokenPath(node: string, terminal: Terminal): Promise<boolean> {
  const cib = await terminal.output(node, 'cibadmin -Q');
  const own = (cib.match(/<fencing-level .*/g) ?? []).filter((level) => level.includes(`"${node}"`));
  const levels = own.flatMap((level) => /(?<= index=")\d+/.exec(level)?.[0] ?? []);
  const devices = (await terminal.output(node, 'stonith_admin -l $(crm_node -n)')).match(/^\S+$/gm) ?? [];

  const [ways, remove] =
    levels.length > 0
      ? [levels, (index: string) => `pcs stonith level delete ${index} target $(crm_node -n)`]
      : [devices, (id: string) => `pcs stonith disable ${id}`];
  for (const way of ways) {
    const others = ways.filter((each) => each !== way).map(remove);
    const result = await terminal.run(node, [...others, 'sleep 5'].join('; '));
    if (result && (await terminal.after(result).survivesFencing(node))) return true;
  }
  return false;
}

export const ISSUE_CHECKS: Record<IssueWording, IssueCheck> = {
  'cluster-stopped': async (_, terminal) => (await terminal.statuses()).length === 0,
  fencing: nodeShown(pendingFencing),
  'fencing-pending': nodeShown(pendingFencing),
  refencing: nodeShown(
    (node) => `${failedFencing(node)}[^]*${pendingFencing(node)}|${pendingFencing(node)}[^]*${failedFencing(node)}`,
  ),
  unclean: nodeShown((node) => `Node ${node}\\b.*UNCLEAN`),
  'no-quorum': async (_, terminal) => !(await printedSomewhere(terminal, 'corosync-quorumtool -s', /Quorate: +Yes/)),
  silent: eachNode(async (node, terminal) => !(await terminal.hasPrompt(node))),
  'dropped-out': eachNode(async (node, terminal) => (await terminal.output(node, 'pidof corosync')) === ''),
  failed: resourceShown((id) => `${id}\\b.*(FAILED|fail-count|blocked)|${id}_\\w+_\\d+ on`),
  offline: eachNode(isOffline),
  joining: eachNode(
    async (node, terminal) => (await terminal.output(node, 'pidof pacemakerd')) !== '' && isOffline(node, terminal),
  ),
  fenced: eachNode(async (node, terminal) =>
    printedSomewhere(
      terminal,
      `stonith_admin --history '*' --verbose`,
      new RegExp(`of ${node} successful|(reboot|turn off) node ${node}`),
    ),
  ),
  partitioned: async (_, terminal) =>
    (await printedSomewhere(terminal, 'corosync-cmapctl runtime.members', /= left/)) ||
    new Set((await terminal.everywhere(`corosync-quorumtool -l | grep -oE '^ +[0-9]+'`)).filter(Boolean)).size > 1,
  hung: printedOnNodes('ps -eo stat,comm', /^T.*(pacemaker|corosync)/m),
  unhealthy: nodeShown((node) => `Node ${node}\\b.*health`),
  'maintenance-mode': (_, terminal) => terminal.statusShows('Resource management is DISABLED'),
  maintenance: nodeShown((node) => `Node ${node}\\b.*maintenance`),
  standby: nodeShown((node) => `Node ${node}\\b.*standby`),
  barred: resourceShown((id) => `${id}(:\\d+)?: migration-threshold.*fail-count|${id}_\\w+_\\d+ on`),
  unmanaged: resourceShown((id) => `${id}\\b.*(\\n.*)?(unmanaged|maintenance)`),
  disabled: resourceShown((id) => `${id}\\b.*disabled`),
  stopped: resourceShown((id) => `${id}\\b.*(Stopped|Starting|Stopping)`),
  unpromoted: async (_, terminal) => (await terminal.statuses()).some((text) => !/\b(Promoted|Master) \w/.test(text)),
  failure: resourceShown((id) => `${id}_\\w+_\\d+ on|${id}(:\\d+)?: migration-threshold`),
  banned: eachNode((node, terminal) =>
    printedSomewhere(
      terminal,
      'cibadmin -Q -o constraints',
      new RegExp(`<rsc_location(?=.*"${node}\\b)(?=.*-INFINITY)`),
    ),
  ),
  'read-only': ({ subject, nodes }, terminal) =>
    every(nodes, (node) =>
      every(subject, async (path) => /Read-only/.test(await terminal.output(node, `touch ${path}/probe 2>&1`))),
    ),
  'address-conflict': ({ subject: [address], nodes }, terminal) =>
    every(nodes, async (node) => (await terminal.output(node, 'ip -o address')).includes(`${address}/`)),
  unanswered: async (_, terminal) => (await terminal.serviceReplies()).some((reply) => reply !== 'right'),
  'error-page': ({ subject }, terminal) =>
    every(subject, async (address) => (await terminal.reply(`${address}:80`)) === 'wrong'),
  'not-replicating': printed(
    'drbdadm status',
    /connection:|Inconsistent|Outdated|DUnknown|Diskless|replication:|No currently/,
  ),
  'no-qdevice': eachNode(async (node, terminal) => {
    const state = await terminal.output(node, 'corosync-qdevice-tool -s');
    const host = /QNetd host:\s+(\S+):/.exec(state)?.[1];
    return !/State:\s+Connected/.test(state) || (await terminal.run(node, `ping -c 1 -W 1 ${host}`))?.status !== 0;
  }),
  'link-down': async (_, terminal) =>
    (await printedSomewhere(terminal, 'corosync-cfgtool -s', /disconnected/)) || terminal.losesPackets(),
  'path-down': printedOnNodes('sleep 15; iscsiadm -m session -P 1', /Session State: (FAILED|FREE)/),
  'initiator-shared': async ({ nodes }, terminal) => {
    const names = [];
    for (const node of nodes) names.push(await terminal.output(node, 'cat /etc/iscsi/initiatorname.iscsi'));
    return new Set(names).size < nodes.length;
  },
  'no-takeover': refusesMove,
  'fencing-off': printed('crm_attribute -n stonith-enabled -G -q', /^(false|no|off|0)$/m),
  unfenceable: eachNode((node, terminal) => terminal.survivesFencing(node)),
  // A disk without keys lets any node write, and so does a node whose watchdog is missing or slower than the wait for it.
  'fence-gap': printedOnNodes(
    'pidof sbd >/dev/null && echo sbd runs; for disk in /dev/sd[b-z]; do sg_persist -n -k $disk; done',
    /sbd runs|NO registered/,
  ),
  'fence-path': eachNode(hasBrokenPath),
  'fencing-failure': nodeShown(failedFencing),
  // No scene is a drill, so nothing may be withheld.
  withheld: async () => false,
};
