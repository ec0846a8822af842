/** Builds the attributes that a graph action passes to its agent: parameters and `CRM_meta_…` variables. */

import { entryOf, setEntry } from '../../../kernel/records';
import type { Node, Primitive, Resource } from '../model/resource';
import { cloneOf, currentNodeOf } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, operationOf } from '../plan/action';
import { ADDRESS_OF_HOST } from '../state/configuration/bundle';

type Attributes = Record<string, string>;

const metaNames = new Map<string, string>();

function metaName(name: string): string {
  let full = metaNames.get(name);
  if (full === undefined) {
    full = `CRM_meta_${name.replaceAll('-', '_')}`;
    metaNames.set(name, full);
  }
  return full;
}

/** Whether the action runs before resources move, and therefore uses the current remote connection and host. */
export function runsBeforeMove(action: Action): boolean {
  const task = action.operation === 'notify' ? action.meta?.notify_operation : operationOf(action);
  return task === 'stop' || task === 'demote' || task === 'cancel' || task === 'migrate_to' || task === 'migrate_from';
}

export function attributesOf(plan: Plan, action: Action, hasNode: boolean): Attributes {
  const { resource, node, meta } = action;
  const attributes: Attributes = {};
  if (resource) addSettings(plan, action, resource, attributes);
  else if (action.operation === 'stonith' && node)
    for (const [name, value] of node.attributes) if (!/[#:]/.test(name)) setEntry(attributes, metaName(name), value);
  for (const name in meta) setEntry(attributes, metaName(name), entryOf(meta, name) as string);
  if (node && hasNode) {
    attributes.CRM_meta_on_node = node.name;
    attributes.CRM_meta_on_node_uuid = node.id;
  }
  return attributes;
}

function addSettings(plan: Plan, action: Action, resource: Resource, attributes: Attributes): void {
  const { cluster } = plan;
  const { node, intervalMs } = action;
  const task = intervalMs > 0 ? action.task : action.operation === 'notified' ? 'notify' : operationOf(action);
  const operation = cluster.operation(resource, task, intervalMs, node);
  if (resource.kind === 'primitive') {
    // Skip parameters that begin with a digit, because they are not valid XML attribute names.
    cluster.parameters(resource, node).forEach((value, name) => {
      if (!/^\d/.test(name)) setEntry(attributes, name, value);
    });
    if (resource.remoteNode && attributes.addr === ADDRESS_OF_HOST) addAddress(plan, resource, attributes);
  }
  if (operation.parameters.size > 0) Object.assign(attributes, Object.fromEntries(operation.parameters));
  operation.meta.forEach((value, name) => {
    setEntry(attributes, metaName(name), value);
  });
  addCloneSettings(resource, attributes);
  if (resource.kind !== 'primitive') return;
  const guest = resource.meta.get('remote-node');
  if (guest !== undefined) attributes.CRM_meta_remote_node = guest;
  if (resource.container) attributes.CRM_meta_container = resource.container.id;
  if (node?.kind === 'guest') addHost(plan, action, node, attributes);
}

/** Sets a bundle connection's address to the node that its container is assigned to. */
function addAddress(plan: Plan, { container }: Primitive, attributes: Attributes): void {
  const host = container && (plan.target(container).node ?? currentNodeOf(container));
  if (host) attributes.addr = host.name;
}

function addCloneSettings(resource: Resource, attributes: Attributes): void {
  const clone = cloneOf(resource);
  if (!clone) return;
  if (resource.instance !== null && resource.kind === 'primitive')
    attributes.CRM_meta_clone = String(resource.instance);
  attributes.CRM_meta_clone_max = String(clone.cloneMax);
  attributes.CRM_meta_clone_node_max = String(clone.cloneNodeMax);
  attributes.CRM_meta_globally_unique = String(clone.unique);
  attributes.CRM_meta_notify = String(clone.notify);
  if (!clone.promotable) return;
  attributes.CRM_meta_promoted_max = attributes.CRM_meta_master_max = String(clone.promotedMax);
  attributes.CRM_meta_promoted_node_max = attributes.CRM_meta_master_node_max = String(clone.promotedNodeMax);
}

const TASKS_WITH_PHYSICAL_HOST = new Set(['start', 'stop', 'promote', 'demote', 'monitor', 'notify']);

function addHost(plan: Plan, action: Action, guest: Node, attributes: Attributes): void {
  const machine = guest.connection?.container;
  if (!machine || !TASKS_WITH_PHYSICAL_HOST.has(operationOf(action))) return;
  const host = runsBeforeMove(action) ? currentNodeOf(machine) : plan.target(machine).node;
  if (!host) return;
  attributes.CRM_meta_physical_host = host.name;
  const target = action.resource?.meta.get('container-attribute-target');
  if (target !== undefined) attributes.CRM_meta_container_attribute_target = target;
}
