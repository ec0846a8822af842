import { digest, type Facts, full, LOOK, MARK, NODES } from '../../../test/conformance/walks/outcome';
import type { Cluster } from '../cluster/cluster';
import type { ClusterNode } from '../cluster/node';
import { monotonicNow, secondsSince, sleep } from '../processes';

type Views = Record<string, Facts>;

const LIMIT_SECONDS = 150;
const INTERVAL_SECONDS = 1.5;
const STAYS_STOPPED = 'systemctl is-system-running | grep -qE "running|degraded" && ! systemctl -q is-active pacemaker';

/** What the nodes show once every DC is idle and nothing changes any more, or undefined if that never happens. */
export async function settledViews(cluster: Cluster, before: Views): Promise<Views | undefined> {
  const start = monotonicNow();
  let previous = '';
  let lastChange = start;

  while (secondsSince(start) < LIMIT_SECONDS) {
    const views = await idleViews(cluster);
    if (!views || JSON.stringify(views) !== previous) {
      previous = JSON.stringify(views ?? {});
      lastChange = monotonicNow();
    } else if (secondsSince(lastChange) > quietSeconds(before, views)) {
      for (const node of NODES) if (views[node]?.power === 'rebooted') await cluster.node(node).run(MARK);
      return views;
    }
    await sleep(INTERVAL_SECONDS);
  }
  return undefined;
}

async function idleViews(cluster: Cluster): Promise<Views | undefined> {
  const views: Views = {};
  for (const name of NODES) {
    const node = cluster.node(name);
    const { stdout } = await node.run(LOOK, { limit: 60 });
    const facts = digest(node.pid ? stdout : null);
    if (!(await isIdle(node, facts))) return undefined;
    views[name] = facts;
  }
  return views;
}

async function isIdle(node: ClusterNode, { power, cluster, dc }: Facts): Promise<boolean> {
  if (power === 'off') return true;
  if (cluster === 'stopped') return node.succeeds(STAYS_STOPPED);
  return dc === node.name ? node.succeeds(`crmadmin -S ${full(dc)} 2>&1 | grep -q S_IDLE`) : dc !== '';
}

/** A node that has just gone off may be rebooting, and one that has just joined may still get resources. */
function quietSeconds(before: Views, after: Views): number {
  const off = NODES.filter((node) => after[node]?.power === 'off');
  if (off.some((node) => before[node]?.power !== 'off')) return 14;
  if (off.length > 0 || NODES.some((node) => after[node]?.cluster !== before[node]?.cluster)) return 9;
  return INTERVAL_SECONDS;
}
