import type { Release } from '../../../pacemaker/release/types';
import type { GraphAction, Transition } from '../../../pacemaker/scheduler/graph/transition';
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
function fullAction(action: GraphAction, featureSet: string): Element {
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
  children.push(element('attributes', { ...action.attributes, crm_feature_set: featureSet }));
  if (downed) {
    const nodes = downed.map((id) => element('node', { id }));
    children.push(element('downed', {}, nodes));
  }
  return actionElement(action, children);
}

/** The transition graph as `crm_simulate -G` writes it. */
export function graphXml(transition: Transition, { featureSet, cib }: Release): string {
  const synapses = transition.synapses.map((synapse) => {
    const attributes: Record<string, string> = { id: String(synapse.id) };
    if (synapse.priority !== null) attributes.priority = String(synapse.priority);
    const triggers = synapse.inputs.map((input) => element('trigger', {}, [actionElement(input, [])]));
    return element('synapse', attributes, [
      element(
        'action_set',
        {},
        synapse.actions.map((action) => fullAction(action, featureSet)),
      ),
      element('inputs', {}, triggers),
    ]);
  });
  return formatXml(element('transition_graph', { ...transition.attributes }, synapses), cib.xmlStyle);
}
