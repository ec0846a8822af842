/** A CIB as the rules see it, with its status. */

import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { ConfiguredOperation, Node, Primitive, Resource } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { readCluster } from '../../../pacemaker/scheduler/state';
import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';
import { lineage, writtenPrimitives } from '../../facts/model';

export interface Configuration {
  readonly cluster: Cluster;
  readonly primitives: readonly Primitive[];
  /** Those that are neither fence devices nor disabled. */
  readonly services: readonly Primitive[];
  readonly devices: readonly Primitive[];
  /** The full members, without remote and guest nodes. */
  readonly members: readonly Node[];
}

export function readConfiguration(cib: Element, now: number): Configuration {
  const cluster = readCluster(cib, now, { live: true });
  const primitives = writtenPrimitives(cluster).filter(({ orphan }) => !orphan);
  return {
    cluster,
    primitives,
    services: primitives.filter((each) => !each.isFenceDevice && !isDisabled(each)),
    devices: primitives.filter(({ isFenceDevice }) => isFenceDevice),
    members: cluster.nodes.filter(({ kind }) => kind === 'cluster'),
  };
}

export const isDisabled = (resource: Resource): boolean =>
  lineage(resource).some(({ targetRole }) => targetRole === Role.Stopped);

const sets = (element: Element, name: string): boolean =>
  element.children.some(
    (set) => set.name === 'meta_attributes' && [...walk(set)].some(({ attributes }) => attributes.name === name),
  );

/** Where a resource's meta attribute is written: the id of a resource or template, or `rsc_defaults`. */
export function originOf(resource: Resource, name: string): string {
  const holder = lineage(resource).find(({ xml }) => sets(xml, name));
  if (!holder) return 'rsc_defaults';
  return sets(holder.written, name) ? holder.baseId : (holder.written.attributes.template ?? holder.baseId);
}

/** Where an operation's setting is written: the id of its resource, or `op_defaults`. */
export const operationOriginOf = (resource: Primitive, op: ConfiguredOperation | null, name: string): string =>
  op && (Object.hasOwn(op.xml.attributes, name) || sets(op.xml, name)) ? resource.baseId : 'op_defaults';

/** The recurring monitors that watch a resource where it runs. */
export const monitorsOf = ({ operations }: Primitive): ConfiguredOperation[] =>
  operations.filter(
    ({ task, intervalMs, enabled, role }) => task === 'monitor' && intervalMs > 0 && enabled && role !== Role.Stopped,
  );

export const parameterOf = ({ cluster }: Configuration, resource: Resource, name: string): string | undefined =>
  cluster.parameters(resource, null).get(name);

export const valuesOf = (configuration: Configuration, resources: readonly Resource[], ...names: string[]): string[] =>
  resources.flatMap((each) => names.flatMap((name) => parameterOf(configuration, each, name) ?? []));

export const ofType = ({ services }: Configuration, ...types: string[]): Primitive[] =>
  services.filter(({ agent }) => types.includes(agent.type));

/** Agents that only watch or report, and own no data. */
export const isObserver = ({ agent }: Primitive): boolean =>
  /^(pingd?|Health\w+|SysInfo|attribute|ClusterMon|ethmonitor|ifspeed|MailTo|NodeUtilization)$/.test(agent.type);

export const idsOf = (resources: readonly Resource[]): string[] => [...new Set(resources.map(({ baseId }) => baseId))];

export const namesOf = (named: readonly { readonly name: string }[]): string[] =>
  [...new Set(named.map(({ name }) => name))].sort();
