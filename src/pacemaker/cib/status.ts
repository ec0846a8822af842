import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { ensurePath, pathTo, replaceAt, type TreePath, updateAt, withAttributes } from '../../xml/tree';
import { descendant, walk } from '../../xml/walk';

/** Functions that read and update the status section of a CIB. */

/** Attributes of a `node_state`. */
export type NodeStateFacts = Readonly<Record<string, string>>;

export function nodeStateOf(cib: Element, nodeName: string): Element | undefined {
  const status = cib.children.find((child) => child.name === 'status');
  return status?.children.find((child) => child.name === 'node_state' && child.attributes.uname === nodeName);
}

/** The path of a node's `node_state` element. */
export function nodeStatePath(cib: Element, nodeName: string): TreePath | null {
  const status = cib.children.findIndex((child) => child.name === 'status');
  const at = cib.children[status]?.children.findIndex(
    (child) => child.name === 'node_state' && child.attributes.uname === nodeName,
  );
  return at === undefined || at < 0 ? null : [status, at];
}

/** Sets attributes of a node's `node_state`, creating the element if necessary. */
export function withNodeState(cib: Element, nodeId: string, nodeName: string, facts: NodeStateFacts): Element {
  const { root, path } = ensurePath(cib, ['status']);
  return updateAt(root, path, (status) => {
    const at = status.children.findIndex((child) => child.name === 'node_state' && child.attributes.id === nodeId);
    if (at < 0) {
      const made = element('node_state', { id: nodeId, uname: nodeName, ...facts });
      return { ...status, children: [...status.children, made] };
    }
    return replaceAt(status, [at], withAttributes(status.children[at] as Element, { uname: nodeName, ...facts }));
  });
}

/** Adds or replaces the named child of a node's `node_state`. Null removes the child. */
export function withNodeStateChild(cib: Element, nodeName: string, name: string, child: Element | null): Element {
  const status = pathTo(cib, 'status');
  if (!status) return cib;
  const found = nodeStatePath(cib, nodeName);
  if (!found) return cib;
  return updateAt(cib, found, (state) => {
    const at = state.children.findIndex((each) => each.name === name);
    if (at < 0) return child === null ? state : { ...state, children: [...state.children, child] };
    return replaceAt(state, [at], child);
  });
}

/** Whether an `ocf:pacemaker:remote` resource defines a remote node with this name. */
export function isRemoteNode(cib: Element, nodeName: string): boolean {
  const resources = descendant(cib, 'configuration', 'resources');
  return [...(resources ? walk(resources) : [])].some(
    ({ attributes: { id, provider, type } }) => id === nodeName && provider === 'pacemaker' && type === 'remote',
  );
}

/** Updates the `node_state` of a remote node that connected or disconnected, and clears its transient attributes. */
export function withRemoteState(cib: Element, nodeName: string, facts: NodeStateFacts): Element {
  const state = withNodeState(cib, nodeName, nodeName, { remote_node: 'true', ...facts });
  return withNodeStateChild(state, nodeName, 'transient_attributes', null);
}

/** Turns arbitrary text into an XML id by replacing disallowed characters with dots. */
export function sanitizeId(text: string): string {
  return text.replace(/[^A-Za-z0-9_.-]/g, '.').replace(/^([^A-Za-z_])/, '$1');
}

/** Sets a transient attribute in a node's `node_state`; null removes it. */
export function withTransientAttribute(
  cib: Element,
  nodeId: string,
  nodeName: string,
  name: string,
  value: string | null,
): Element {
  const found = nodeStatePath(cib, nodeName);
  if (!found) return cib;
  return updateAt(cib, found, (state) => {
    const setId = `status-${nodeId}`;
    const { root, path } = ensurePath(state, ['transient_attributes', 'instance_attributes']);
    let changed = root;
    changed = updateAt(changed, path.slice(0, 1), (each) => withAttributes(each, { id: nodeId }));
    return updateAt(changed, path, (set) => {
      const named = withAttributes(set, { id: setId });
      const at = named.children.findIndex((each) => each.attributes.name === name);
      if (value === null) return at < 0 ? named : replaceAt(named, [at], null);
      const pair = element('nvpair', { id: `${setId}-${sanitizeId(name)}`, name, value });
      return at < 0 ? { ...named, children: [...named.children, pair] } : replaceAt(named, [at], pair);
    });
  });
}
