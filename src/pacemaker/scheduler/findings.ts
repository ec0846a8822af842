import type { Finding } from './model/findings';
import type { Plan } from './plan';
import { keyOf } from './plan/action';

function multipleActive({ cluster }: Plan): Finding[] {
  return cluster.all.flatMap((resource) => {
    if (resource.kind !== 'primitive') return [];
    const { activeOn, partialMigration } = resource.status;
    // A resource that does not require fencing is recovered without waiting for a lost node, so lost nodes do not
    // count.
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

function implicitStops({ actions, unclean }: Plan): Finding[] {
  return actions.flatMap(({ resource, node, task, pseudo, required }) =>
    resource?.kind === 'primitive' &&
    resource.status.failed &&
    task === 'stop' &&
    pseudo &&
    required.holds &&
    node &&
    unclean.has(node)
      ? { kind: 'implicit-stop', resource, node }
      : [],
  );
}

function fencingWithheld({ cluster }: Plan, unclean: readonly Finding[]): Finding[] {
  const { options, hasQuorum, hasFenceDevice, resources } = cluster;
  if (options.stonithEnabled && resources.length === 0) return [{ kind: 'fencing-withheld', lacks: 'resources' }];
  if (!unclean.some(({ kind }) => kind === 'fencing-impossible')) return [];
  if (!options.stonithEnabled) return [{ kind: 'fencing-withheld', lacks: 'fencing' }];
  return hasQuorum || !hasFenceDevice ? [] : [{ kind: 'fencing-withheld', lacks: 'quorum' }];
}

function unassignedResources({ cluster, placement }: Plan): Finding[] {
  return cluster.all.flatMap((resource) =>
    resource.kind === 'primitive' && !resource.orphan && placement.of(resource).node === null
      ? { kind: 'nowhere-to-run', resource }
      : [],
  );
}

function fromState({ cluster: { options, findings, hasQuorum, demands } }: Plan): Finding[] {
  const policy = options.noQuorumPolicy;
  const isOwnMember = (finding: Finding) =>
    finding.kind === 'fencing' && finding.possible && !hasQuorum && policy !== 'ignore';
  return [
    ...(policy === 'ignore' || policy === 'suicide' ? [{ kind: 'quorum-policy', policy } as const] : []),
    ...findings.flatMap((finding): Finding[] =>
      finding.kind === 'fencing' && isOwnMember(finding)
        ? [{ kind: 'fencing-without-quorum', node: finding.node }, finding]
        : [finding],
    ),
    ...demands.flatMap((demand): Finding[] => (demand.task.startsWith('clear-') ? [{ kind: 'clean-up', demand }] : [])),
  ];
}

/** All findings of a scheduler run: those from reading the CIB, followed by those from planning. */
export function findingsOf(plan: Plan): Finding[] {
  const unclean = uncleanNodes(plan);
  return [
    ...fromState(plan),
    ...unassignedResources(plan),
    ...multipleActive(plan),
    ...stopsOnLostNodes(plan),
    ...unclean,
    ...implicitStops(plan),
    ...fencingWithheld(plan, unclean),
  ];
}
