import type { Element } from '../../../../world/xml';
import type { ClusterOptions } from '../../model/options';
import type { Primitive } from '../../model/resource';
import { parseInterval } from '../../values/interval';
import type { Draft, Reader } from '../reader';
import { checkDeprecations } from './deprecations';
import { guestConnections } from './implied';
import { NodeList } from './nodes';
import { Definitions } from './operations';
import { readOptions } from './options';
import { isConnectionAgent } from './resource-options';
import { agentOf, ResourceTree } from './resources';

/** The parsed configuration section, excluding the constraints. */
export interface Configuration {
  readonly reader: Reader;
  readonly options: ClusterOptions;
  readonly nodes: NodeList;
  readonly tree: ResourceTree;
  readonly definitions: Definitions;
}

export function readConfiguration(reader: Reader, defaults?: ReadonlyMap<string, string>): Configuration {
  const options = readOptions(reader, defaults);
  const nodes = new NodeList(reader, options);
  const tree = new ResourceTree(reader, options, () => nodes.count);
  const configuration = { reader, options, nodes, tree, definitions: new Definitions(reader, options) };

  const written = reader.section('resources')?.children ?? [];
  const elements = [...written, ...guestConnections(written)];
  // Remote and guest nodes count towards the default clone-max. A bundle's nodes count only for clones defined after
  // it.
  for (const xml of elements) if (isConnection(xml)) nodes.remote(xml.attributes.id ?? '');
  for (const xml of elements) {
    const resource = tree.addConfigured(xml);
    if (resource?.kind === 'bundle')
      for (const { connection } of resource.replicas) if (connection) nodes.remote(connection.id, true);
  }
  tree.outermost.sort((a, b) => b.priority - a.priority);

  for (const resource of tree.all) {
    checkDeprecations(reader, resource);
    if (resource.kind !== 'primitive') continue;
    putInContainer(configuration, resource, resource.meta.get('container'));
    if (isConnectionAgent(resource.agent) && nodes.named(resource.id)) connect(configuration, resource);
  }
  return configuration;
}

const isConnection = (xml: Element): boolean => xml.name === 'primitive' && isConnectionAgent(agentOf(xml));

export function putInContainer(
  { tree, nodes }: Configuration,
  resource: Draft<Primitive>,
  id: string | undefined,
): void {
  const container = id === undefined ? undefined : tree.byId.get(id);
  if (container?.kind !== 'primitive' || container === resource) return;
  resource.container = container;
  if (resource.remoteNode) nodes.setKind(nodes.remote(resource.id), 'guest');
  (container as Draft<Primitive>).contents = [...container.contents, resource];
}

/** Links a remote connection resource to the node with the same name. */
export function connect({ nodes, definitions }: Configuration, connection: Draft<Primitive>): void {
  const node = nodes.remote(connection.id, true);
  node.connection = connection;
  nodes.setKind(node, connection.container ? 'guest' : 'remote');
  connection.remoteNode = node;
  connection.reconnectIntervalMs = parseInterval(definitions.parameters(connection, null).get('reconnect_interval'));
  // reconnect_interval acts as the failure timeout, so the cluster reconnects when the failure expires.
  if (connection.reconnectIntervalMs > 0) connection.failureTimeout = Math.floor(connection.reconnectIntervalMs / 1000);
}
