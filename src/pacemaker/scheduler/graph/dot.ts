/** Formats a plan as a Graphviz graph, as `crm_simulate -D` does. */

import { historyAlias } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, isCancellation, keyOf } from '../plan/action';
import { isInGraph } from './graph';

function labelOf(action: Action): string {
  const { operation, resource, node, meta, pseudo } = action;
  const recorded = historyAlias(resource);
  let name = keyOf(action, recorded);
  if (operation === 'stonith') name = `stonith '${meta?.stonith_action}'`;
  else if (operation === 'do_shutdown' || operation === 'probe_again') name = operation;
  else if (isCancellation(action)) name = `Cancel ${name}`;
  else if (recorded && operation === 'notify')
    name = `${recorded}_${meta?.notify_key_type}_notify_${meta?.notify_key_operation}_0`;
  return node ? `${name} ${node.name}` : pseudo ? name : `${name} <none>`;
}

/** Actions in the graph are green, unrunnable ones red and optional ones blue. Pseudo-actions have orange labels. */
function styleOf(plan: Plan, action: Action): string {
  const font = action.pseudo ? 'orange' : 'black';
  if (isInGraph(plan, action)) return `style=bold color="green" fontcolor="${font}"`;
  if (action.resource?.unmanaged) return 'style=dashed color="red" fontcolor="purple"';
  return `style=dashed color="${action.required.holds ? 'red' : 'blue'}" fontcolor="${font}"`;
}

/** Formats a plan in DOT. With `all`, optional actions are included. */
export function graphDot(plan: Plan, all: boolean): string {
  const isDrawn = (action: Action) =>
    all || isInGraph(plan, action) || (action.required.holds && !action.resource?.unmanaged);
  const drawn = plan.actions.filter(isDrawn).reverse();
  const lines = new Set(drawn.map((action) => `"${labelOf(action)}" [ ${styleOf(plan, action)}]`));
  for (const action of drawn)
    for (const { first } of action.inputs.toSorted((a, b) => a.first.id - b.first.id)) {
      const style = isInGraph(plan, first) && isInGraph(plan, action) ? 'bold' : 'dashed';
      if (isDrawn(first)) lines.add(`"${labelOf(first)}" -> "${labelOf(action)}" [ style = ${style}]`);
    }
  return [' digraph "g" {', ...lines, '}\n'].join('\n');
}
