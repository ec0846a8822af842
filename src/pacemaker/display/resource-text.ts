import { entryOf } from '../../kernel/records';
import type { Release } from '../release/types';
import type { Cluster } from '../scheduler/model/cluster';
import type { Bundle, Clone, Group, Node, Primitive, Resource } from '../scheduler/model/resource';
import { parseRole, Role, roleName } from '../scheduler/model/role';
import { activeNodes, isActive, isPromotable, listedNodes } from '../scheduler/model/tree';
import { agentName } from './agent-name';
import { briefLines } from './brief-text';
import { cloneLayout } from './clone-layout';
import { failedProbeText } from './failed-probe';

/** Options that select which resources are shown, and in how much detail. */
export interface ResourceTextOptions {
  /** Includes stopped resources (crm_mon -r, and the default of crm_simulate). */
  inactive: boolean;
  /** Shows each clone instance on its own line (crm_mon -R). */
  cloneDetail?: boolean;
  /** Shows the implicit resources of bundles (crm_mon -R). */
  bundleDetail?: boolean;
  /** Shows the resources' descriptions, in releases that can. */
  descriptions?: boolean;
  /** Shows counts of active resources by agent and node (crm_mon -b). */
  brief?: boolean;
  /** Selects nodes. Resources that run only on other nodes are omitted. */
  only?: (node: Node) => boolean;
  /** Matches the resources that the user named, but not their parents or children. */
  named?: (resource: Resource) => boolean;
}

/** The state to display while each operation is pending. */
const PENDING: Record<string, string> = {
  start: 'Starting',
  stop: 'Stopping',
  migrate_to: 'Migrating',
  migrate_from: 'Migrating',
  promote: 'Promoting',
  demote: 'Demoting',
};

/** A resource's target-role. A clone or group without one uses that of its first member. */
const configuredRole = (resource: Resource): Role =>
  parseRole(resource.meta.get('target-role') ?? resource.children[0]?.meta.get('target-role'));

/** Whether target-role is Stopped, or is Unpromoted for a promotable clone. */
export function isDisabled(resource: Resource): boolean {
  const target = parseRole(resource.meta.get('target-role'));
  return target === Role.Stopped || (target === Role.Unpromoted && isPromotable(resource));
}

/** The flags shown in parentheses after a primitive's state, in their printed order. */
function flagsOf(resource: Primitive, node: Node | null, release: Release): string[] {
  const { pending, lock, failureIgnored } = resource.status;
  const target = configuredRole(resource);
  const [management] = resource.blocked ? ['blocked'] : managementFlags(resource, release);
  return [
    node?.unclean && !node.online && 'UNCLEAN',
    lock?.node === node && 'LOCKED',
    pending?.entry.task === 'monitor' && pending.entry.intervalMs > 0 && 'Monitoring',
    isDisabled(resource) && (target === Role.Stopped ? 'disabled' : `target-role:${resource.meta.get('target-role')}`),
    management,
    failureIgnored && 'failure ignored',
  ].filter((flag) => typeof flag === 'string');
}

/** A resource's display name. Anonymous clone instances are shown without their instance number. */
export function printedName(resource: Resource): string {
  return resource.unique ? resource.id : resource.id.replace(/:\d+$/, '');
}

/** Formats a primitive's name, agent, state, node and flags. `at: 'here'` omits the node, for listings by node. */
export function primitiveLine(
  { release }: Cluster,
  resource: Primitive,
  name = printedName(resource),
  at: Node | 'here' | null = null,
): string {
  const { activeOn, failed, role, pending, lock } = resource.status;
  const only = activeOn.length > 1 ? null : (activeOn[0] ?? resource.status.pendingOn ?? lock?.node ?? null);
  const node = at === 'here' ? null : (at ?? only);
  let text = `${name}\t(${agentName(resource.agent)}):\t`;
  if (resource.orphan) text += ' ORPHANED';
  if (failed) text += role === Role.Promoted ? ' FAILED Promoted' : ' FAILED';
  else text += ` ${entryOf(PENDING, pending?.entry.task ?? '') ?? roleName(role)}`;
  const probe = role === Role.Stopped ? failedProbeText(resource, node, release) : null;
  if (probe !== null) text += ` (${probe}) `;
  if (node) text += ` ${node.name}`;
  text += listedFlags(flagsOf(resource, at === 'here' ? null : (node ?? lock?.node ?? null), release));
  if (!node && at !== 'here' && activeOn.length > 1) text += ` [ ${activeOn.map((each) => each.name).join(' ')} ]`;
  return text;
}

/** The lines of a resource and its children, each with its indentation depth. */
export function resourceLines(
  cluster: Cluster,
  resource: Resource,
  options: ResourceTextOptions,
  depth = 0,
): [number, string][] {
  switch (resource.kind) {
    case 'primitive':
      return [[depth, primitiveLine(cluster, resource) + describe(cluster, resource, options)]];
    case 'group':
      return groupLines(cluster, resource, options, depth);
    case 'clone':
      return cloneLines(cluster, resource, options, depth);
    case 'bundle':
      return bundleLines(cluster, resource, options, depth);
  }
}

/** Whether a resource is in maintenance, by itself or through its node. */
export const isInMaintenance = (resource: Resource): boolean =>
  resource.maintenance || (resource.kind === 'primitive' && resource.status.activeOn.some((node) => node.maintenance));

function managementFlags(resource: Resource, { display }: Release): string[] {
  if (display.marksMaintenance && isInMaintenance(resource)) return ['maintenance'];
  return resource.unmanaged ? ['unmanaged'] : [];
}

/** A resource's description as it follows the flags in a list. Older releases show it for primitives only. */
export function descriptionText({ release }: Cluster, { xml, kind }: Resource): string {
  const { description } = xml.attributes;
  if (!description) return '';
  if (release.display.describesAll) return ` (${description})`;
  return kind === 'primitive' ? ` ${description}` : '';
}

const describe = (cluster: Cluster, resource: Resource, { descriptions }: ResourceTextOptions): string =>
  descriptions ? descriptionText(cluster, resource) : '';

function collectiveFlags(cluster: Cluster, resource: Resource, extra: string[]): string {
  const management = managementFlags(resource, cluster.release);
  const disabled = isDisabled(resource) ? ['disabled'] : [];
  const isMaintenanceLast = cluster.release.display.marksMaintenance;
  return listedFlags([...extra, ...(isMaintenanceLast ? [...disabled, ...management] : [...management, ...disabled])]);
}

const listedFlags = (flags: readonly string[]): string => (flags.length > 0 ? ` (${flags.join(', ')})` : '');

/** Whether a resource passes the name filter, either itself or through a descendant. */
function passesNameFilter(part: Resource, options: ResourceTextOptions): boolean {
  return !options.named || options.named(part) || part.children.some((child) => passesNameFilter(child, options));
}

/** Drops the name filter below a resource that the user named, so that all its children are shown. */
function optionsForChildren(resource: Resource, options: ResourceTextOptions): ResourceTextOptions {
  return options.named?.(resource) ? { ...options, named: undefined } : options;
}

/** Whether a resource is active only on nodes that the node filter excludes. */
export function runsElsewhere(resource: Resource, only: ((node: Node) => boolean) | undefined): boolean {
  if (!only && resource.kind === 'primitive') return false;
  return activeNodes(resource).length > 0 && !listedNodes(resource).some(only ?? (() => true));
}

function groupLines(cluster: Cluster, group: Group, options: ResourceTextOptions, depth: number): [number, string][] {
  const inactive = options.inactive ? 0 : group.children.filter((child) => !isActive(child)).length;
  const note = inactive === 0 ? [] : [`${inactive} member${inactive === 1 ? '' : 's'} inactive`];
  const lines: [number, string][] = [
    [depth, `Resource Group: ${group.id}${collectiveFlags(cluster, group, note)}${describe(cluster, group, options)}:`],
  ];
  const below = optionsForChildren(group, options);
  if (options.brief) {
    for (const line of briefLines(group.children, { inactive: true })) lines.push([depth + 1, line]);
    return lines;
  }
  for (const child of group.children) {
    if (!options.inactive && !isActive(child)) continue;
    if (!passesNameFilter(child, below) || runsElsewhere(child, options.only)) continue;
    lines.push(...resourceLines(cluster, child, below, depth + 1));
  }
  return lines;
}

function cloneLines(cluster: Cluster, clone: Clone, options: ResourceTextOptions, depth: number): [number, string][] {
  const kinds = [...(clone.promotable ? ['promotable'] : []), ...(clone.unique ? ['unique'] : [])];
  const title = `Clone Set: ${clone.id} [${clone.children[0]?.baseId}]${collectiveFlags(cluster, clone, kinds)}${describe(cluster, clone, options)}:`;
  const below = optionsForChildren(clone, options);
  const instances = clone.children.filter(
    (each) => passesNameFilter(each, below) && !runsElsewhere(each, options.only),
  );
  const { spelledOut, nodeLists } = cloneLayout(cluster, clone, instances, {
    ...options,
    target: configuredRole(clone),
  });
  return [
    [depth, title],
    ...spelledOut.flatMap((instance) => resourceLines(cluster, instance, { ...options, named: undefined }, depth + 1)),
    ...nodeLists.map((text): [number, string] => [depth + 1, text]),
  ];
}

/** Whether a part of a bundle replica passes the name filter. A bundled instance also matches its clone's name. */
function isReplicaPart(part: Resource, options: ResourceTextOptions): boolean {
  return passesNameFilter(part, options) || (part.parent?.kind === 'clone' && options.named?.(part.parent) === true);
}

function bundleLines(
  cluster: Cluster,
  bundle: Bundle,
  options: ResourceTextOptions,
  depth: number,
): [number, string][] {
  const flags: string[] = [];
  if (bundle.unique) flags.push('unique');
  // The `disabled` flag appears on a bundle's parts, not on its heading.
  flags.push(...managementFlags(bundle, cluster.release));
  const several = bundle.replicas.length > 1;
  const header = `Container bundle${several ? ' set' : ''}: ${bundle.id} [${bundle.image}]${listedFlags(flags)}${describe(cluster, bundle, options)}:`;
  const lines: [number, string][] = [[depth, header]];
  const below = optionsForChildren(bundle, options);
  for (const [number, replica] of bundle.replicas.entries()) {
    if (runsElsewhere(replica.container, options.only)) continue;
    if (options.bundleDetail || below.named) {
      const parts = [replica.ip, replica.instance, replica.container, replica.connection].filter(
        (part) => part !== null,
      );
      const shown = parts.filter((part) => isReplicaPart(part, below));
      if (several && shown.length > 0) lines.push([depth + 1, `Replica[${number}]`]);
      for (const part of shown) lines.push(...resourceLines(cluster, part, below, depth + 2));
      continue;
    }
    // A replica is shown as its bundled instance, on the node that runs its container.
    const shown = replica.instance ?? replica.container;
    const node = replica.container.status.activeOn[0] ?? null;
    let name = replica.connection ? replica.connection.id : replica.container.id;
    if (replica.address !== null) name += ` (${replica.address})`;
    lines.push([depth + 1, primitiveLine(cluster, shown, name, node ?? 'here')]);
  }
  return lines;
}
