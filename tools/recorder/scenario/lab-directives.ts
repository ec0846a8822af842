import type { Cluster } from '../cluster/cluster';
import { dropAtSite } from '../cluster/network';
import type { ClusterNode } from '../cluster/node';
import type { Checkpoint } from '../labs/checkpoint';
import { outputLines, PROBE_LIMIT_SECONDS } from '../labs/checkpoint';
import { countFencings, FENCING_LOG, type Fencing, withLogged } from '../labs/fencings';
import { waitUntil } from '../processes';
import { IS_SETTLED } from './command-directives';
import type { Recording } from './recording';

const IS_AT_REST = `! systemctl is-active -q pacemaker || { ${IS_SETTLED}; }`;
const REQUIRED_LIMIT_SECONDS = 900;

/** The rig takes whichever kernel Debian testing or the computer has, so a recording says which it was. */
async function kernelOf(nodes: readonly ClusterNode[]): Promise<string | undefined> {
  const node = nodes.find((each) => each.pid && !each.isFrozen);
  return (await node?.run('uname -r'))?.stdout.trim() || undefined;
}

/** The directives for playing a lab. Checkpoints go into NAME.recorded.json. */
export function labDirectives(cluster: Cluster, recording: Recording) {
  const checkpoints: Record<string, Checkpoint> = {};
  const lastPids = new Map<ClusterNode, number | undefined>();
  let fencings: Fencing[] = [];
  let kernel: string | undefined;
  let firstCheckpointAt: number | undefined;
  const nodesOf = (list: string) => list.split(',').map((name) => cluster.node(name));

  async function stateOf(node: ClusterNode, command: string): Promise<string[]> {
    const hasRebooted = lastPids.has(node) && lastPids.get(node) !== node.pid;
    lastPids.set(node, node.pid);
    if (!node.pid) return ['off'];
    if (node.isFrozen) return ['frozen'];

    const { stdout } = await node.run(command, { limit: PROBE_LIMIT_SECONDS });
    return [hasRebooted ? 'rebooted' : 'up', ...outputLines(stdout)];
  }

  async function fencingCounts(nodes: readonly ClusterNode[]): Promise<Record<string, number>> {
    const since = firstCheckpointAt;
    firstCheckpointAt ??= Date.now() / 1000;
    if (since === undefined) return {};

    for (const node of nodes.filter((each) => each.pid && !each.isFrozen))
      fencings = withLogged(fencings, (await node.run(FENCING_LOG, { limit: PROBE_LIMIT_SECONDS })).stdout);
    return countFencings(fencings.flatMap(({ time, target }) => (time > since ? target : [])));
  }

  async function rest(node: ClusterNode, seconds: number) {
    if (node.isFrozen) return;

    await node.waitForBoot();
    const test = async () => !node.pid || (await node.succeeds(IS_AT_REST, seconds));
    const isAtRest = await waitUntil(test, seconds, 3);
    if (!isAtRest) recording.progress(`Warning: the cluster of ${node.name} did not settle in time.`);
  }

  return {
    drop: dropAtSite,
    rack: () => cluster.installRack(),
    repair: () => cluster.repair(),
    freeze: (node: string) => cluster.node(node).setFrozen(true),
    thaw: (node: string) => cluster.node(node).setFrozen(false),
    rest: (list: string, seconds: string) => Promise.all(nodesOf(list).map((node) => rest(node, Number(seconds)))),

    async require(node: string, command: string) {
      const { rc, stdout, stderr } = await recording.step(cluster.node(node), command, {
        limit: REQUIRED_LIMIT_SECONDS,
      });
      if (rc === 0) return;

      const log = (await cluster.node(node).run('journalctl --no-pager --lines=60')).stdout;
      throw new Error(`${log}\n"${command}" ended with status ${rc} on ${node}:\n${stdout}${stderr}`);
    },

    async checkpoint(name: string, list: string, command: string) {
      const states = nodesOf(list).map(async (node) => [node.name, await stateOf(node, command)]);
      const nodes = Object.fromEntries(await Promise.all(states));
      checkpoints[name] = { failed: recording.failures.splice(0), fencings: await fencingCounts(nodesOf(list)), nodes };
      console.log(JSON.stringify(checkpoints[name]));

      kernel ??= await kernelOf(nodesOf(list));
      const digest = { recorded: new Date().toISOString().slice(0, 10), kernel, checkpoints };
      recording.save(`${recording.name}.recorded.json`, `${JSON.stringify(digest, null, 2)}\n`);
    },
  };
}
