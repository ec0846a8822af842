import type { Cluster } from '../cluster/cluster';
import type { ClusterNode } from '../cluster/node';
import { monotonicNow, secondsSince, sleep, waitUntil } from '../processes';
import { KernelNode } from '../vm/kernel-node';
import type { Recording } from './recording';

export const IS_SETTLED = [
  // While there is no DC, the crmadmin of Pacemaker 2.1.5 takes a whole processor.
  "crm_mon -1 | grep -q 'Current DC: node'",
  'crmadmin -q -S $(crmadmin -q -D) 2>&1 | grep -q S_IDLE',
  'crm_resource --wait --timeout=20',
].join(' && ');

const TIME_OF_DAY = /^Date: .*|\(last updated [^)]*\)|\* Last updated: .*/gm;

/** The directives that set a cluster up, wait for it and run commands on it. */
export function commandDirectives(cluster: Cluster, recording: Recording) {
  const onEach = (nodes: string, run: (node: ClusterNode) => Promise<unknown>) =>
    Promise.all(nodes.split(',').map((name) => run(cluster.node(name))));

  async function settle(node: string, seconds: string) {
    const hasSettled = await waitUntil(() => cluster.node(node).succeeds(IS_SETTLED, 30), Number(seconds || 60), 0.5);
    if (!hasSettled) recording.progress('Warning: the cluster did not settle in time.');
  }

  return {
    settle,
    up: (nodes: string) => cluster.reset(nodes.split(',')),
    kernels: (nodes: string) => cluster.reset(nodes.split(','), KernelNode),
    sleep: (seconds: string) => sleep(Number(seconds)),
    all: (nodes: string, command: string) => onEach(nodes, (node) => recording.step(node, command)),

    async cluster(name: string, nodes: string, options: string) {
      const names = nodes.split(',');
      const first = cluster.node(names[0] as string);
      const hosts = names.map((node) => `${node}.example.com`).join(' ');
      await first.prepare(`pcs host auth -u hacluster -p centos ${hosts}`);
      await first.prepare(`pcs cluster setup ${name} ${hosts} ${options} --start --wait=180`);
      await settle(first.name, '60');
    },

    async waitfor(node: string, seconds: string, until: string) {
      const start = monotonicNow();
      const ok = await waitUntil(() => cluster.node(node).succeeds(until), Number(seconds), 0.2);
      recording.add({ waited: secondsSince(start), node, until, ok });
      if (!ok) recording.progress('Warning: the command did not succeed in time.');
    },

    bg(node: string, command: string) {
      recording.background.push(recording.step(cluster.node(node), command, { background: true }));
    },

    poll(interval: string, seconds: string, nodes: string, list: string) {
      const commands = list.split(';;').map((command) => command.trim());
      return onEach(nodes, (node) => poll(recording, node, commands, Number(interval), Number(seconds)));
    },
  };
}

/** An output that differs from the previous one only in the time of day is recorded as `same`. */
async function poll(recording: Recording, node: ClusterNode, commands: string[], interval: number, seconds: number) {
  const previous = new Map<string, string>();
  const end = recording.now + seconds;
  while (recording.now < end) {
    const next = recording.now + interval;
    for (const cmd of commands) {
      const t = recording.now;
      const { stdout, stderr, rc, secs } = await node.run(cmd, { limit: 30 });
      const state = JSON.stringify([stdout.replace(TIME_OF_DAY, ''), stderr, rc]);
      const output = previous.get(cmd) === state ? { same: true } : { stdout, stderr };
      previous.set(cmd, state);
      recording.add({ t, poll: true, node: node.name, cmd, rc, secs, ...output });
    }
    await sleep(next - recording.now);
  }
}
