/** Where the constraints let a resource run, whatever the state of the nodes. */
import type { Location } from '../../../pacemaker/scheduler/model/constraints';
import type { Node, Resource } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { type ScoreTerm, source, sumOfTerms } from '../../../pacemaker/scheduler/placement/terms';
import { lineage } from '../../facts/model';
import type { Configuration } from '../../facts/relations';

/** The location constraints on a resource. Those on a member of a group bind the others, except among fence devices. */
export function locationsOf({ cluster }: Configuration, resource: Resource): Location[] {
  const isDevice = resource.kind === 'primitive' && resource.isFenceDevice;
  return cluster.constraints.locations.filter(
    (each) =>
      each.role !== Role.Promoted &&
      (isDevice ? lineage(resource).includes(each.resource) : each.resource.top === resource.top),
  );
}

/** The terms that keep a resource off a node: the negative ones, unless the others outweigh them. */
export const bansAmong = (terms: readonly ScoreTerm[]): ScoreTerm[] =>
  sumOfTerms(terms) < 0 ? terms.filter(({ value }) => value < 0) : [];

/** The ids of those constraints that keep their resource off a node. */
export function bansOn(locations: readonly Location[], node: Node): string[] {
  const terms = locations.map((each) => ({ ...source('location', each.source), value: each.scores.get(node) ?? 0 }));
  return bansAmong(terms.map((term) => ({ ...term, replaces: false }))).flatMap(({ from }) => from ?? []);
}

export function allows({ cluster }: Configuration, locations: readonly Location[], node: Node): boolean {
  const own = locations.filter(({ scores }) => scores.has(node));
  if (own.length === 0 && !cluster.options.symmetricCluster) return false;
  const isExclusive = ({ discovery }: Location) => discovery === 'exclusive';
  if (locations.some(isExclusive) && !own.some(isExclusive)) return false;
  return bansOn(own, node).length === 0;
}

/** The nodes that its location constraints allow, and those of all that it must be colocated with. */
export function allowedNodes(configuration: Configuration, resource: Resource): Node[] {
  const { nodes, constraints } = configuration.cluster;
  const bound = new Set([resource]);
  for (const { top } of bound)
    for (const { dependent, primary, score, nodeAttribute } of constraints.colocations)
      if (dependent.top === top && score >= INFINITY && nodeAttribute === '#uname') bound.add(primary.top);
  const locations = [...bound].map((each) => locationsOf(configuration, each));
  return nodes.filter((node) => locations.every((each) => allows(configuration, each, node)));
}
