import { readFileSync } from 'node:fs';
import type { Cluster } from '../cluster/cluster';
import type { ClusterNode } from '../cluster/node';
import type { Recording } from './recording';

const OBSERVE = readFileSync(new URL('observe.sh', import.meta.url), 'utf8');

/** The directives for playing a lab: faults of the rack, and checkpoints, which go into NAME.recorded.json. */
export function rackDirectives(cluster: Cluster, recording: Recording) {
  const { rack } = cluster;
  const checkpoints = new Map<string, object>();
  const lastPids = new Map<ClusterNode, number | undefined>();
  const printed: object[] = [];
  let observed: ClusterNode[] = [];

  function begin() {
    for (const node of observed) lastPids.set(node, node.pid);
  }

  async function stateOf(node: ClusterNode) {
    if (!node.pid) return 'off';
    const words = (await node.run(OBSERVE)).stdout.match(/\S+/g) ?? [];
    return [node.pid === lastPids.get(node) ? 'up' : 'rebooted', ...words].join(' ');
  }

  return {
    begin,
    silence: (bmc: string) => rack.silentBmcs.add(bmc),
    unsilence: (bmc: string) => rack.silentBmcs.delete(bmc),
    mains: (node: string, state: string) =>
      state === 'on' ? rack.plugIn(cluster.node(node)) : rack.unplug(cluster.node(node)),

    lag(seconds: string) {
      rack.lagSeconds = Number(seconds);
    },

    async nodes(list: string) {
      const names = list.split(',');
      cluster.installRack();
      await cluster.reset(names);
      observed = names.map((name) => cluster.node(name));
      begin();
    },

    async say(node: string, command: string) {
      const { rc, stdout, stderr } = await recording.step(cluster.node(node), command);
      printed.push({ command, status: rc, stdout, stderr });
    },

    async observe(name: string) {
      const nodes: Record<string, string> = {};
      for (const node of observed) nodes[node.name] = await stateOf(node);
      checkpoints.set(name, { nodes, printed: printed.length > 0 ? printed.splice(0) : undefined });
      recording.progress(JSON.stringify(nodes));
      begin();

      const digest = { recorded: new Date().toISOString().slice(0, 10), checkpoints: Object.fromEntries(checkpoints) };
      recording.save(`${recording.name}.recorded.json`, `${JSON.stringify(digest, null, 2)}\n`);
    },
  };
}
