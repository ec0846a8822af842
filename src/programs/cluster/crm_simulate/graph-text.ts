import { FEATURE_SET } from '../../../pacemaker/cib/version';
import type { GraphAction, Transition } from '../../../pacemaker/scheduler/graph/transition';
import type { Action } from '../../../pacemaker/scheduler/model/types';
import type { WorkingSet } from '../../../pacemaker/scheduler/model/working-set';
import type { Element } from '../../../world/xml';
import { formatXml } from '../../../xml/format';
import { element } from '../../../xml/new';

function actionElement(action: GraphAction, children: Element[]): Element {
  const attributes: Record<string, string> = {
    id: String(action.id),
    operation: action.operation,
    operation_key: action.operationKey,
    ...action.extra,
  };
  if (action.node !== null) Object.assign(attributes, { on_node: action.node, on_node_uuid: action.nodeUuid ?? '' });
  return element(action.kind, attributes, children);
}

/** An action with all that the executor must know. */
function fullAction(action: GraphAction): Element {
  const children: Element[] = [];
  const { primitive, downed } = action;
  if (primitive) {
    const attributes: Record<string, string> = { id: primitive.id };
    if (primitive.longId !== null) attributes['long-id'] = primitive.longId;
    attributes.class = primitive.class;
    if (primitive.provider !== null) attributes.provider = primitive.provider;
    attributes.type = primitive.type;
    children.push(element('primitive', attributes));
  }
  children.push(element('attributes', { ...action.attributes, crm_feature_set: FEATURE_SET }));
  if (downed) {
    const nodes = downed.map((id) => element('node', { id }));
    children.push(element('downed', {}, nodes));
  }
  return actionElement(action, children);
}

/** The transition graph as `crm_simulate -G` writes it. */
export function graphXml(transition: Transition): string {
  const synapses = transition.synapses.map((synapse) => {
    const attributes: Record<string, string> = { id: String(synapse.id) };
    if (synapse.priority !== null) attributes.priority = String(synapse.priority);
    const triggers = synapse.inputs.map((input) => element('trigger', {}, [actionElement(input, [])]));
    return element('synapse', attributes, [
      element('action_set', {}, synapse.actions.map(fullAction)),
      element('inputs', {}, triggers),
    ]);
  });
  return formatXml(element('transition_graph', { ...transition.attributes }, synapses));
}

function dotName(action: Action): string {
  const name = dotKey(action);
  return action.node === null ? name : `${name} ${action.node.name}`;
}

function dotKey({ task, key, resource, node, isFencing }: Action): string {
  const start = `stonith-${node?.name}-`;
  if (isFencing && key.startsWith(start)) return `stonith '${key.slice(start.length)}'`;
  if (task === 'do_shutdown') return task;
  if (task === 'cancel') return `Cancel ${key}`;
  // An instance goes by the name that its history has.
  const plain = resource?.cloneName;
  return resource && plain && key.startsWith(`${resource.id}_`) ? plain + key.slice(resource.id.length) : key;
}

/** What is done is green, what can't be done red, what needn't be done blue; events are written in orange. */
function dotStyle(action: Action): string {
  const font = action.pseudo ? 'orange' : 'black';
  if (action.addedToGraph) return `style=bold color="green" fontcolor="${font}"`;
  const color = action.optional ? 'blue' : 'red';
  return `style=dashed color="${color}" fontcolor="${font}"`;
}

/** The graph in Graphviz' language; `all`: with actions that needn't be done. */
export function graphDot(ws: WorkingSet, all: boolean): string {
  const shown = ws.actions.filter((action) => all || action.addedToGraph || !action.optional);
  const visible = new Set(shown);
  let text = ' digraph "g" {\n';
  for (const action of shown) text += `"${dotName(action)}" [ ${dotStyle(action)}]\n`;
  const seen = new Set<string>();
  for (const action of shown)
    for (const input of action.inputs) {
      if (!visible.has(input.action)) continue;
      const bold = input.inGraph && action.addedToGraph;
      if (!bold && !all && (action.optional || input.action.optional)) continue;
      if (!bold && action.addedToGraph && input.action.addedToGraph && !all) continue;
      const line = `"${dotName(input.action)}" -> "${dotName(action)}" [ style = ${bold ? 'bold' : 'dashed'}]\n`;
      if (!seen.has(line)) text += line;
      seen.add(line);
    }
  return `${text}}\n`;
}
