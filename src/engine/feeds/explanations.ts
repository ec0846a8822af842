import type { Cause } from '../../analysis/diagnosis/cause';
import { explainPartitions, supposeQuorum } from '../../corosync/explanation';
import { matchesKind } from '../../kernel/history-kinds';
import { entryOf } from '../../kernel/records';
import { explainResource, type ResourceExplanation, type Why } from '../../pacemaker/explain/index';
import { releaseOf } from '../../pacemaker/release/profile';
import { relevantCauses, withMergedFaults } from '../../views/causes';
import type { MachineView } from '../../views/cluster-view';
import { leadingCibs } from '../../views/resources';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import type { Decision, QuorumAnswer, ResourceAnswer } from '../protocol';
import { visibleHistory } from './visible-history';

/** How many of the newest decisions are returned. */
const DECISIONS_MAX = 12;
/** How many causes are returned for each decision. */
const CAUSES_MAX = 6;

/** Explains a resource's placement, and lists the latest decisions about it. */
export async function explainPlacement(
  world: World,
  machines: Readonly<Record<string, MachineView>>,
  resource: string,
): Promise<ResourceAnswer | null> {
  const [id = '', cluster] = resource.split('@');
  for (const cib of leadingCibs(world, machines, cluster)) {
    const explanation = explainResource(cib, world.epoch + world.now, id, releaseOf(world));
    if (!explanation) continue;
    // A site is "NAME SUFFIX", and `cluster` is either the name or the whole site.
    const isInCluster = ({ entry }: Decision) =>
      cluster === undefined ||
      `${entryOf(machines, entry.machine ?? '')?.cluster?.site ?? cluster} `.startsWith(`${cluster} `);
    const causes = await deeperCauses(world, explanation);
    return { explanation, causes, decisions: decisionsAbout(world, explanation).filter(isInCluster) };
  }
  return null;
}

/** The outcomes whose cause lies outside the scheduler's input. */
const UNEXPLAINED: readonly Why['is'][] = ['no-quorum', 'no-node', 'waits-for-fencing', 'waits-for', 'without-primary'];

async function deeperCauses(world: World, { id, outcome, failures }: ResourceExplanation): Promise<Cause[]> {
  if (failures.length === 0 && !UNEXPLAINED.includes(outcome.why.is)) return [];
  const { diagnose } = await import('../../analysis/diagnosis/index');
  return diagnose(world, { kind: 'resource', resource: id });
}

/** Explains each partition's quorum and, given `options`, what it would be with those. */
export function explainQuorum(world: World, options: Readonly<Record<string, string | null>>): QuorumAnswer[] {
  return explainPartitions(world).map((partition) => {
    const corosync = entryOf(world.machines, partition.machines[0] ?? '')?.corosync;
    const hasOptions = Object.keys(options).length > 0;
    return { partition, supposed: corosync && hasOptions ? supposeQuorum(corosync, { options }) : null };
  });
}

const withoutInstance = (name: string): string => name.replace(/:\d+$/, '');

/** History entries about a resource or its members, including transitions that changed them. */
function decisionsAbout(world: World, explanation: ResourceExplanation): Decision[] {
  const names = new Set([explanation.id, ...explanation.primitives]);
  const found: Decision[] = [];
  const history = withMergedFaults(visibleHistory(world));
  for (let at = history.length - 1; at >= 0 && found.length < DECISIONS_MAX; at--) {
    const entry = history[at];
    if (!entry || !concerns(entry, names)) continue;
    found.push({ entry, causes: relevantCauses(history, entry.id).slice(0, CAUSES_MAX) });
  }
  return found;
}

function concerns({ kind, facts }: HistoryEntry, names: ReadonlySet<string>): boolean {
  if (kind === 'pacemaker.transition') {
    const { changes } = facts;
    return (
      Array.isArray(changes) && changes.some((change) => names.has(withoutInstance(String(change).split(' ')[1] ?? '')))
    );
  }
  return matchesKind(kind, ['resource.*']) && names.has(withoutInstance(String(facts.resource ?? '')));
}
