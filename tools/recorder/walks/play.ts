import { changes, flat, NODES, SETUP } from '../../../test/conformance/walks/outcome';
import type { Cluster } from '../cluster/cluster';
import type { CommandResult } from '../cluster/command';
import { heal, partition } from '../cluster/network';
import { sleep } from '../processes';
import { Recording } from '../scenario/recording';
import { stepGenerator } from './generate';
import { settledViews } from './settle';
import type { Walk, WalkStep } from './step';

/** The time until the cluster can have noticed a step, by its kind. */
const NOTICE_SECONDS: Record<string, number> = {
  failure: 6,
  daemon: 12,
  fence: 5,
  update: 5,
  'power loss': 12,
  partition: 12,
  heal: 8,
  'power on': 4,
  start: 3,
};

export async function recordWalk(cluster: Cluster, walk: Walk, folder: string): Promise<void> {
  const recording = new Recording(walk.name, folder);
  await cluster.reset(NODES);
  for (const command of SETUP) await cluster.node('node1').prepare(command);
  let views = await settledViews(cluster, {});
  if (!views) throw new Error('The new cluster did not settle.');

  const repeated = 'steps' in walk ? [...walk.steps] : [];
  const next = 'seed' in walk ? stepGenerator(walk.seed) : () => repeated.shift();
  let isFirst = true;
  for (let step = next(views); step; step = next(views)) {
    const { kind, node, cmd } = step;
    const t = Math.round(recording.now);
    const before = isFirst ? {} : flat(views);
    recording.progress([kind, node, cmd].join(' '));

    const result = await take(cluster, step);
    await sleep(NOTICE_SECONDS[kind] ?? 0.5);
    views = await settledViews(cluster, views);
    if (!views && isFirst) throw new Error('The cluster did not settle after the first step.');
    if (!views) return recording.progress('Warning: the cluster did not settle, so the walk ends before this step.');

    const order = isFirst ? await orderOfNodeStates(cluster) : undefined;
    const said = result?.rc ? result.stderr.slice(0, 300) : undefined;
    recording.add({ t, kind, node, cmd, rc: result?.rc, said, order, changed: changes(before, flat(views)) });
    isFirst = false;
  }
}

async function take(cluster: Cluster, { kind, node = '', cmd }: WalkStep): Promise<CommandResult | undefined> {
  if (cmd) return cluster.node(node).run(cmd, { limit: 60 });

  if (kind === 'heal') heal();
  if (kind === 'partition') partition([[node], NODES.filter((other) => other !== node)], [1]);
  if (kind === 'power loss') await cluster.node(node).powerOff();
  if (kind === 'power on') {
    cluster.node(node).powerOn();
    await cluster.node(node).waitForBoot();
  }
  return undefined;
}

/** The order is a matter of chance and affects placement, so the replay takes it from the recording. */
async function orderOfNodeStates(cluster: Cluster) {
  const { stdout } = await cluster.node('node1').run('cibadmin -Q -o status');
  return stdout.match(/(?<=<node_state [^>]*uname=")node\d/g);
}
