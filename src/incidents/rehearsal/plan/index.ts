/** From a real cluster's files to the plan of its copy. Nothing that this returns holds a secret. */

import { valueUnder } from '../../../corosync/config';
import { toolsField } from '../../../kernel/tool-set';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { readCluster } from '../../../pacemaker/scheduler/state';
import { parseInterval } from '../../../pacemaker/scheduler/values/interval';
import type { Rehearsal } from '../../../world/rehearsal';
import type { ToolSetName } from '../../../world/tool-set';
import { formatXml } from '../../../xml/format';
import { childNamed } from '../../../xml/walk';
import { Secrets } from '../../secrets';
import { RehearsalError } from '../refusals';
import { behavioursOf, parameterNames, playedAgents } from './behaviour';
import { withoutContainers } from './containers';
import { defaultConfig, readCorosyncConf } from './corosync';
import { planDatabase, replicatedDatabase } from './database';
import { withNewDigests } from './digests';
import { completeHistories } from './history';
import { ignoredParameters } from './ignored-parameters';
import { withoutInstanceNumbers } from './instance-names';
import { planMachines } from './machines';
import { withoutSecrets } from './masking';
import { membersOf, renumber, stateOf } from './nodes';
import { notesOf } from './notes';
import { readCib } from './read-cib';

export interface ClusterFiles {
  readonly cib: string;
  /** The moment that the CIB records, in Unix ms. */
  readonly time: number;
  readonly corosyncConf: string | null;
  /** The names of the other files that were given. */
  readonly unused?: readonly string[];
  /** The copy's tool set. By default, that of the Pacemaker that wrote the CIB. */
  readonly tools?: ToolSetName;
  readonly usesCrm?: boolean;
}

/** sbd's default. */
const WATCHDOG_SECONDS = 5;

/** Throws RehearsalError. */
export function planRehearsal(files: ClusterFiles): Rehearsal {
  const time = Math.floor(files.time / 1000) * 1000;
  const secrets = new Secrets([files.cib]);
  const { cib: given, newer, tools } = readCib(files.cib, secrets, files.tools);
  const { cib: reduced, bundles, guests } = withoutContainers(readCluster(given, time));
  const plain = withoutInstanceNumbers(readCluster(reduced, time));
  const busy = completeHistories(plain, time);
  const real = readCluster(plain, time);
  const { cib: safe, masked } = withoutSecrets(plain, secrets);
  const cluster = readCluster(safe, time);
  const members = membersOf(cluster);
  if (members.length === 0) throw new RehearsalError('no-nodes');

  const states = members.map((node) => stateOf(cluster, node));
  const isRunning = states.some((state) => state === 'online' || state === 'condemned');
  const present = states.filter((state) => state !== 'stopped' && state !== 'lost').length;
  // A majority of the nodes lacks quorum only if there are votes that the CIB doesn't show.
  const hasHiddenVotes = files.corosyncConf === null && isRunning && !cluster.hasQuorum && 2 * present > members.length;
  const expectedVotes = hasHiddenVotes ? 2 * present : undefined;
  const config =
    files.corosyncConf === null ? defaultConfig(members.length, expectedVotes) : readCorosyncConf(files.corosyncConf);
  const names = [cluster.options.configured.get('cluster-name'), valueUnder(config, ['totem'], 'cluster_name')];
  const name = names.find((each) => each !== undefined && /^[\p{L}\p{N}_. -]{1,64}$/u.test(each)) ?? 'cluster';
  const layout = planMachines(cluster, config, name, secrets);
  const cib = withNewDigests(real, cluster);
  renumber(cib, members, layout.ids);
  const changedIds = members
    .map(({ id, name }) => [String(layout.ids.get(name)), id])
    .filter(([copied, real]) => copied !== real);
  if (!isRunning) {
    // The cluster is started as a whole. Tickets outlast that.
    const status = childNamed(cib, 'status');
    if (status) status.children = status.children.filter((child) => child.name !== 'node_state');
    for (const machine of layout.machines) machine.state = 'online';
  }
  const { machines, networks, gateway, corosyncConf } = layout;
  const watchdogSeconds = watchdogOf(cluster);
  const database = replicatedDatabase(cluster);
  const plan = {
    name,
    time,
    cib: formatXml(cib),
    ...toolsField(tools),
    ...(files.usesCrm && { usesCrm: true }),
    corosyncConf,
    ...(changedIds.length > 0 && { realNodeIds: Object.fromEntries(changedIds) }),
    isQuorate: cluster.hasQuorum || !isRunning,
    ...(watchdogSeconds !== undefined && { watchdogSeconds }),
    networks,
    gateway,
    machines,
    agents: Object.fromEntries(playedAgents(cluster).map(([agent, users]) => [agent, parameterNames(cluster, users)])),
    resources: behavioursOf(cluster),
    ...(database && { database: planDatabase(cluster, database) }),
  };
  const realConfig = files.corosyncConf === null ? null : config;
  const facts = {
    ...layout,
    cluster,
    config: realConfig,
    isRunning,
    expectedVotes,
    newer,
    bundles,
    guests,
    busy,
    masked,
    unused: files.unused ?? [],
  };
  return { ...plan, notes: [...ignoredParameters(real), ...notesOf(plan, facts)] };
}

/** Pacemaker refuses a stonith-watchdog-timeout that is shorter than sbd's, and twice as long is usual. */
function watchdogOf({ options }: Cluster): number | undefined {
  const text = options.configured.get('stonith-watchdog-timeout') ?? '0';
  if (text.startsWith('-')) return WATCHDOG_SECONDS;
  const ms = parseInterval(text);
  return ms > 0 ? Math.max(1, Math.floor(ms / 2000)) : undefined;
}
