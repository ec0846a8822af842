import type { Node } from '../../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../../pacemaker/scheduler/model/role';
import { isShown, type StatusView } from './facts';

/** A location constraint that keeps a resource off a node. */
export interface Ban {
  id: string;
  resource: string;
  node: Node;
  score: number;
  promotedOnly: boolean;
}

/** All bans, from the last of the configuration to the first. */
export function bans(view: StatusView): Ban[] {
  const found: Ban[] = [];
  for (const constraint of [...view.cluster.constraints.locations].reverse()) {
    if (!isShown(view, constraint.resource)) continue;
    for (const [node, score] of constraint.scores) {
      if (score >= 0) continue;
      found.push({
        id: constraint.rule ?? constraint.source,
        resource: constraint.resource.id,
        node,
        score,
        promotedOnly: constraint.role === Role.Promoted,
      });
    }
  }
  return found;
}
