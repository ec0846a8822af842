import { descriptionText, primitiveLine, resourceLines } from '../../../../pacemaker/display/resource-text';
import { opStatusText } from '../../../../pacemaker/exit-status';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Primitive, Resource } from '../../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../../pacemaker/scheduler/model/role';
import { isActive, primitivesOf } from '../../../../pacemaker/scheduler/model/tree';
import { readEntries, sinceStart } from '../../../../pacemaker/scheduler/state/status/operation-log';
import { ctime } from '../../../../pacemaker/time';
import { BoundedRegExp } from '../../../../text/regex/bounded-regexp';
import type { Element } from '../../../../world/xml';
import { formatXml } from '../../../../xml/format';
import type { StatusView } from '../crm-mon/facts';
import { resourceXml } from '../crm-mon/xml';
import { xml, xmlText } from '../output';
import { EX } from '../tool';
import { type Context, fail } from './context';

function viewOf(context: Context): StatusView {
  return {
    cluster: context.cluster,
    now: context.tool.now,
    sections: new Set(),
    launcher: null,
    fencing: null,
    inactive: true,
    byNode: false,
    internal: true,
    brief: false,
    detail: false,
    descriptions: context.cluster.release.display.describesAll,
    timing: false,
    onlyNodes: null,
    onlyResources: null,
  };
}

function shown(context: Context): Resource[] {
  return context.cluster.resources.filter(
    (resource) => resource.meta.get('internal_rsc') !== 'true' && (!resource.orphan || isActive(resource)),
  );
}

/** Lines without the node's name or the list of several, as `crm_resource --list` has them. */
function withoutNode(line: string, resource: Primitive): string {
  if (!line.includes('\t(')) return line;
  if (resource.status.activeOn.length > 1) return line.replace(/ \[ .* \]/, '');
  if (resource.status.activeOn.length !== 1) return line;
  const name = resource.status.activeOn[0]?.name ?? '';
  return line.replace(new BoundedRegExp(`^(.*\\):\\t .*?) ${RegExp.escape(name)}`), '$1');
}

export function list(context: Context): number {
  const { tool, cluster } = context;
  const resources = shown(context);
  if (tool.isXml) {
    const view = viewOf(context);
    const items = resources.map((resource) => resourceXml(view, resource));
    tool.elements.push(xml('resources', {}, items.length > 0 ? items : [xmlText('item', 'No resources')]));
  }
  tool.print('Full List of Resources:\n');
  if (resources.length === 0) {
    tool.print('  * No resources\n');
    return fail('', EX.noSuch);
  }
  for (const resource of resources)
    for (const [depth, line] of resourceLines(cluster, resource, { inactive: true, descriptions: true })) {
      const primitive = resource.kind === 'primitive' ? resource : memberOf(resource, line);
      tool.print(`${'  '.repeat(depth + 1)}* ${primitive ? withoutNode(line, primitive) : line}\n`);
    }
  return EX.ok;
}

/** The primitive that a line of a group or bundle is about. */
function memberOf(resource: Resource, line: string): Primitive | undefined {
  const name = line.split('\t')[0];
  for (const replica of resource.kind === 'bundle' ? resource.replicas : []) {
    if (name?.startsWith(replica.connection?.id ?? replica.container.id)) return replica.container;
  }
  return primitivesOf(resource).find((each) => each.id === name || each.id.replace(/:\d+$/, '') === name);
}

/** `--list-raw`: every primitive's name, orphans' too. */
export function listRaw(context: Context): number {
  const { tool, cluster } = context;
  const ids: string[] = [];
  for (const top of cluster.resources) {
    const instances = top.kind === 'bundle' ? top.clone : top;
    const primitives = [...bundleParts(top), ...(instances ? primitivesOf(instances) : [])];
    for (const primitive of primitives) ids.push(primitive.id);
  }
  if (ids.length > 0) {
    const count = String(ids.length);
    if (tool.isXml) {
      const items = ids.map((id) => xmlText('item', id, { name: 'resource' }));
      tool.elements.push(xml('list', { name: 'resource names', count }, items));
    } else tool.print(ids.map((id) => `${id}\n`).join(''));
    return EX.ok;
  }
  tool.complain('NO resources configured\n\n');
  tool.error('Error performing operation: No such object');
  return EX.noSuch;
}

/** What a bundle implies besides the instances. */
function bundleParts(bundle: Resource): Resource[] {
  return (bundle.kind === 'bundle' ? bundle.replicas : []).flatMap((replica) =>
    [replica.container, replica.ip, replica.connection].filter((part) => part !== null),
  );
}

export function locate(context: Context): number {
  const { tool, resource, id } = context;
  if (!resource) return EX.usage;
  const places: { node: string; promoted: boolean }[] = [];
  const whole =
    resource.kind === 'clone' || id !== resource.id
      ? resource.kind === 'clone'
        ? resource
        : (resource.parent ?? resource)
      : resource;
  // A bundle is where its containers are, and then where its instances are.
  const containers = whole.kind === 'bundle' ? whole.replicas.map(({ container }) => container).toReversed() : [];
  for (const primitive of [...containers, ...primitivesOf(whole)]) {
    if (whole !== resource && resource.kind !== 'clone' && primitive.id.replace(/:\d+$/, '') !== id) continue;
    for (const node of primitive.status.activeOn)
      if (!places.some((place) => place.node === node.name))
        places.push({ node: node.name, promoted: primitive.status.role === Role.Promoted });
  }
  places.reverse();
  if (tool.isXml) {
    const nodes = places.map(({ node, promoted }) =>
      xmlText('node', node, { state: promoted ? 'promoted' : undefined }),
    );
    tool.elements.push(xml('nodes', { resource: id }, nodes));
    return EX.ok;
  }
  if (tool.args.has('quiet')) {
    for (const { node } of places) tool.print(`${node}\n`);
    return EX.ok;
  }
  if (places.length === 0) tool.complain(`resource ${id} is NOT running\n`);
  for (const { node, promoted } of places)
    tool.print(`resource ${id} is running on: ${node}${promoted ? ' Promoted' : ''}\n`);
  return EX.ok;
}

/** The state in a line, then the configuration. */
export function queryXml(context: Context, raw: boolean): number {
  const { tool, cluster, resource } = context;
  if (!resource) return EX.usage;
  const source = raw ? resource.written : resource.xml;
  // An instance's own configuration says which one it is.
  const number: Record<string, string> = resource.instance === null ? {} : { clone: String(resource.instance) };
  const text = formatXml({ ...source, attributes: { ...source.attributes, ...number } }, tool.release.cib.xmlStyle);
  if (tool.isXml) {
    const config = xml('resource_config', {}, [resourceXml(viewOf(context), resource), { ...xml('xml'), text }]);
    tool.elements.push(config);
    return EX.ok;
  }
  const isFiltered = resource.kind === 'group' && tool.release.tools.resource.queriesActiveMembers;
  const lines = resourceLines(cluster, resource, { inactive: resource.kind !== 'clone' && !isFiltered });
  const state = resource.kind === 'primitive' ? lines : lines.slice(1);
  for (const [, line] of state) tool.print(`${line}\n`);
  tool.print(`Resource XML:\n${text}`);
  return EX.ok;
}

/** History entries as `--list-operations` has them. */
export function listOperations(context: Context): number {
  const { tool, cluster, resource } = context;
  const node = tool.args.value('node');
  const status = cluster.cib.children.find((child) => child.name === 'status');
  const found: Element[] = [];
  for (const state of status?.children ?? []) {
    if (node !== undefined && state.attributes.uname !== node) continue;
    const resources = state.children.find((child) => child.name === 'lrm')?.children[0]?.children ?? [];
    for (const history of resources) {
      const owner =
        cluster.resource(history.attributes.id ?? '') ?? cluster.instancesOf(history.attributes.id ?? '')[0];
      if (
        owner?.kind !== 'primitive' ||
        (context.id !== '' &&
          owner !== resource &&
          owner.id.replace(/:\d+$/, '') !== context.id &&
          owner.id !== context.id)
      )
        continue;
      const entries = readEntries(history);
      for (const { xml: entry } of tool.args.has('list-operations') ? sinceStart(entries) : entries)
        if (tool.isXml) found.push(operationXml(cluster, owner, entry.attributes, state.attributes.uname ?? ''));
        else tool.print(`${operationLine(cluster, owner, entry.attributes, state.attributes.uname ?? '')}\n`);
    }
  }
  if (found.length > 0) tool.elements.push(xml('operations', {}, found));
  return EX.ok;
}

function operationXml(
  cluster: Cluster,
  resource: Primitive,
  facts: Readonly<Record<string, string>>,
  node: string,
): Element {
  const changed = Number.parseInt(facts['last-rc-change'] ?? '0', 10);
  return xml('operation', {
    op: facts.operation_key ?? facts.id,
    node,
    call: facts['call-id'],
    rc: facts['rc-code'],
    status: opStatusText(facts['op-status'] ?? '0', cluster.release),
    rsc: resource.id.replace(/:\d+$/, ''),
    agent: `${resource.agent.class}:${resource.agent.provider ?? ''}:${resource.agent.type}`,
    'last-rc-change': changed > 0 ? ctime(changed * 1000) : undefined,
    'exec-time': changed > 0 ? (facts['exec-time'] ?? '0') : undefined,
  });
}

function operationLine(
  cluster: Cluster,
  resource: Primitive,
  facts: Readonly<Record<string, string>>,
  node: string,
): string {
  const changed = Number.parseInt(facts['last-rc-change'] ?? '0', 10);
  const when = changed > 0 ? `, last-rc-change='${ctime(changed * 1000)}', exec=${facts['exec-time'] ?? '0'}ms` : '';
  const op = `${facts.operation_key ?? facts.id} (node=${node}, call=${facts['call-id']}, rc=${facts['rc-code']}${when})`;
  const state = primitiveLine(cluster, resource, resource.id.replace(/:\d+$/, ''), 'here');
  return `${state}${descriptionText(cluster, resource)}: ${op}: ${opStatusText(facts['op-status'] ?? '0', cluster.release)}`;
}
