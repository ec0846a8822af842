import type { Finding } from './model/findings';
import type { Plan } from './plan';
import { keyOf } from './plan/action';

function multipleActive({ cluster }: Plan): Finding[] {
  return cluster.all.flatMap((resource) => {
    if (resource.kind !== 'primitive') return [];
    const { activeOn, partialMigration } = resource.status;
    // What needs no fencing has been recovered without waiting for a lost node.
    const waits = resource.requires === 'fencing' || resource.requires === 'unfencing';
    const nodes = waits ? activeOn : activeOn.filter(({ online, unclean }) => online && !unclean);
    return nodes.length > 1 && !partialMigration ? { kind: 'multiple-active', resource } : [];
  });
}

function stopsOnLostNodes({ actions }: Plan): Finding[] {
  return actions.flatMap((action) => {
    const { resource, node, task, required } = action;
    if (resource?.kind !== 'primitive' || resource.unmanaged || !node || node.online || node.kind === 'guest')
      return [];
    return (task === 'stop' || task === 'demote') && required.holds
      ? { kind: 'node-offline', key: keyOf(action), node }
      : [];
  });
}

function uncleanNodes(plan: Plan): Finding[] {
  const fenced = new Set(
    plan
      .actionsOf(null)
      .filter(
        ({ operation, meta, required }) => operation === 'stonith' && meta?.stonith_action !== 'on' && required.holds,
      )
      .map(({ node }) => node),
  );
  return plan.cluster.nodes
    .filter((node) => node.kind !== 'guest' && plan.unclean.has(node))
    .map((node) => ({ kind: fenced.has(node) ? 'fencing-scheduled' : 'fencing-impossible', node }));
}

/** What reading the CIB has found, then what the plan adds to that. */
export function findingsOf(plan: Plan): Finding[] {
  return [...plan.cluster.findings, ...multipleActive(plan), ...stopsOnLostNodes(plan), ...uncleanNodes(plan)];
}
