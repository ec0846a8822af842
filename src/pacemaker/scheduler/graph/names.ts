/** The names under which a resource appears in the graph. */

import type { Primitive } from '../model/resource';
import { historyAlias } from '../model/tree';
import { type Action, keyOf } from '../plan/action';
import { isTrue } from '../values/interval';
import type { GraphPrimitive } from './transition';

/** The `primitive` element of a graph action. All instances of an anonymous clone share one id in the executor. */
export function graphPrimitive(resource: Primitive): GraphPrimitive {
  const { id, baseId, agent } = resource;
  const recorded = historyAlias(resource);
  if (resource.orphan && recorded) return { id: recorded, longId: id, ...agent };
  if (resource.unique || isTrue(resource.meta.get('globally-unique')) || id === baseId)
    return { id, longId: null, ...agent };
  return { id: baseId, longId: recorded && recorded !== baseId ? recorded : id, ...agent };
}

/** An action's operation key, using the id under which the resource's history is recorded. */
export function aliasKey(action: Action, alias: string): string {
  const { operation, meta } = action;
  if (operation === 'notify') return `${alias}_${meta?.notify_type}_notify_${meta?.notify_operation}_0`;
  return operation === 'notified' ? `${alias}_notified_0` : keyOf(action, alias);
}
