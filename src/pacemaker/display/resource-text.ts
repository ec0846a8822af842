import { rcText } from '../exit-status';
import { isActive } from '../scheduler/actions/resource-action';
import { primitivesOf } from '../scheduler/model/resource';
import { parseRole, Role, roleName } from '../scheduler/model/role';
import type { Node, Resource } from '../scheduler/model/types';
import type { WorkingSet } from '../scheduler/model/working-set';
import { maskedProbeStatus } from '../scheduler/unpack/history-failure';
import { agentName } from './agent-name';
import { briefLines } from './brief-text';
import { cloneLayout } from './clone-layout';

/** How much of the resources is shown. */
export interface ResourceTextOptions {
  /** Stopped resources too (the default of crm_simulate; crm_mon -r). */
  inactive: boolean;
  /** Each clone instance on a line of its own (crm_mon -R). */
  cloneDetail?: boolean;
  /** Implicit resources of bundles (crm_mon -R). */
  bundleDetail?: boolean;
  /** What is active counted by agent and node (crm_mon -b). */
  brief?: boolean;
  /** Nodes that are looked at; what runs elsewhere is left out. */
  only?: (node: Node) => boolean;
  /** Resources that were asked for; those above and below them aren't. */
  named?: (resource: Resource) => boolean;
}

/** What a pending operation is shown as in place of the state. */
const PENDING: Record<string, string> = {
  start: 'Starting',
  stop: 'Stopping',
  migrate_to: 'Migrating',
  migrate_from: 'Migrating',
  promote: 'Promoting',
  demote: 'Demoting',
};

/** A clone or group without a target-role of its own has its first member's. */
const configuredRole = (resource: Resource): Role =>
  parseRole(resource.meta.get('target-role') ?? resource.children[0]?.meta.get('target-role'));

/** Told to be stopped, or (of a promotable clone) not to be promoted. */
export function isDisabled(resource: Resource): boolean {
  const target = parseRole(resource.meta.get('target-role'));
  return target === Role.Stopped || (target === Role.Unpromoted && resource.top.promotable);
}

/** What stands in brackets after a primitive's state. */
function flagsOf(resource: Resource, node: Node | null): string[] {
  const flags: string[] = [];
  if (node && !node.online && node.unclean) flags.push('UNCLEAN');
  if (node && node === resource.lockNode) flags.push('LOCKED');
  if (resource.pendingTask === 'monitor') flags.push('Monitoring');
  const target = configuredRole(resource);
  if (target === Role.Stopped) flags.push('disabled');
  else if (target === Role.Unpromoted && resource.top.promotable && resource.role > Role.Unpromoted) {
    flags.push('target-role:Unpromoted');
  }
  if (resource.blocked) flags.push('blocked');
  else if (!resource.managed) flags.push('unmanaged');
  if (resource.failureIgnored) flags.push('failure ignored');
  return flags;
}

/** Instances of anonymous clones have no number of their own. */
export function printedName(resource: Resource): string {
  return resource.unique ? resource.id : resource.id.replace(/:\d+$/, '');
}

/** One line for a primitive: name, agent, state, node and flags; `here`: in a list of what runs on one node, which isn't named. */
export function primitiveLine(
  ws: WorkingSet,
  resource: Resource,
  name = printedName(resource),
  at: Node | 'here' | null = null,
): string {
  const node =
    at === 'here'
      ? null
      : (at ??
        (resource.running.length === 1
          ? (resource.running[0] ?? null)
          : resource.running.length === 0
            ? (resource.pendingNode ?? resource.lockNode)
            : null));
  let text = `${name}\t(${agentName(resource)}):\t`;
  if (resource.orphan) text += ' ORPHANED';
  if (resource.failed && resource.role > Role.Unpromoted) text += ` FAILED ${roleName(resource.role)}`;
  else if (resource.failed) text += ' FAILED';
  else text += ` ${PENDING[resource.pendingTask ?? ''] ?? roleName(shownRole(resource))}`;
  const probe = resource.role === Role.Stopped ? maskedProbeStatus(ws, resource, node) : null;
  if (probe !== null) text += ` (${rcText(probe)}) `;
  if (node) text += ` ${node.name}`;
  const flags = flagsOf(resource, at === 'here' ? null : (node ?? resource.lockNode));
  if (flags.length > 0) text += ` (${flags.join(', ')})`;
  if (!node && at !== 'here' && resource.running.length > 1)
    text += ` [ ${resource.running.map((each) => each.name).join(' ')} ]`;
  return text;
}

/** Unpromoted is said of promotable clones' instances, and only of those; pending starts show what they lead to. */
export function shownRole(resource: Resource): Role {
  const { promotable } = resource.top;
  if (resource.role === Role.Unpromoted && !promotable) return Role.Started;
  if (resource.role === Role.Started && promotable) return Role.Unpromoted;
  return resource.role === Role.Unknown ? Role.Stopped : resource.role;
}

/** Lines of a resource with what it holds, each as depth and text. */
export function resourceLines(
  ws: WorkingSet,
  resource: Resource,
  options: ResourceTextOptions,
  depth = 0,
): [number, string][] {
  switch (resource.variant) {
    case 'primitive':
      return [[depth, primitiveLine(ws, resource)]];
    case 'group':
      return groupLines(ws, resource, options, depth);
    case 'clone':
      return cloneLines(ws, resource, options, depth);
    case 'bundle':
      return bundleLines(ws, resource, options, depth);
  }
}

function collectiveFlags(resource: Resource, extra: string[]): string {
  const flags = [...extra];
  if (!resource.managed) flags.push('unmanaged');
  if (isDisabled(resource)) flags.push('disabled');
  return listedFlags(flags);
}

const listedFlags = (flags: readonly string[]): string => (flags.length > 0 ? ` (${flags.join(', ')})` : '');

/** Whether a part is shown where what holds it was not asked for itself. */
function isWanted(part: Resource, options: ResourceTextOptions): boolean {
  return !options.named || options.named(part) || part.children.some((child) => isWanted(child, options));
}

/** What holds parts was asked for itself: all of it is shown. */
function belowNamed(resource: Resource, options: ResourceTextOptions): ResourceTextOptions {
  return options.named?.(resource) ? { ...options, named: undefined } : options;
}

/** Active, but on none of the nodes that are looked at. */
export function runsElsewhere(resource: Resource, only: ((node: Node) => boolean) | undefined): boolean {
  if (!only) return false;
  const nodes = [...primitivesOf(resource)].flatMap((primitive) => primitive.running);
  return nodes.length > 0 && !nodes.some(only);
}

function groupLines(ws: WorkingSet, group: Resource, options: ResourceTextOptions, depth: number): [number, string][] {
  const number = group.instance === null ? '' : group.id.slice(group.id.lastIndexOf(':'));
  const name = group.instance === null ? group.id : group.id.slice(0, -number.length) + number;
  const inactive = options.inactive ? 0 : group.children.filter((child) => !isActive(child, true)).length;
  const note = inactive === 0 ? [] : [`${inactive} member${inactive === 1 ? '' : 's'} inactive`];
  const lines: [number, string][] = [[depth, `Resource Group: ${name}${collectiveFlags(group, note)}:`]];
  const below = belowNamed(group, options);
  if (options.brief) {
    for (const line of briefLines(group.children, { inactive: true })) lines.push([depth + 1, line]);
    return lines;
  }
  for (const child of group.children) {
    if (!options.inactive && !isActive(child, true)) continue;
    if (!isWanted(child, below) || runsElsewhere(child, options.only)) continue;
    lines.push(...resourceLines(ws, child, below, depth + 1));
  }
  return lines;
}

function cloneLines(ws: WorkingSet, clone: Resource, options: ResourceTextOptions, depth: number): [number, string][] {
  const kinds = [...(clone.promotable ? ['promotable'] : []), ...(clone.unique ? ['unique'] : [])];
  const title = `Clone Set: ${clone.id} [${clone.clone?.childXml.attributes.id}]${collectiveFlags(clone, kinds)}:`;
  const below = belowNamed(clone, options);
  const instances = clone.children.filter((each) => isWanted(each, below) && !runsElsewhere(each, options.only));
  const { spelledOut, nodeLists } = cloneLayout(ws, clone, instances, { ...options, target: configuredRole(clone) });
  return [
    [depth, title],
    ...spelledOut.flatMap((instance) => resourceLines(ws, instance, { ...options, named: undefined }, depth + 1)),
    ...nodeLists.map((text): [number, string] => [depth + 1, text]),
  ];
}

/** An implied resource is found by its own name, an instance by its clone's too. */
function isReplicaPart(part: Resource, options: ResourceTextOptions): boolean {
  return isWanted(part, options) || (part.parent?.isClone === true && options.named?.(part.parent) === true);
}

function bundleLines(
  ws: WorkingSet,
  bundle: Resource,
  options: ResourceTextOptions,
  depth: number,
): [number, string][] {
  const data = bundle.bundle;
  if (!data) return [];
  const flags: string[] = [];
  if (bundle.unique) flags.push('unique');
  // That it is disabled is said of its parts only.
  if (!bundle.managed) flags.push('unmanaged');
  const several = data.replicas.length > 1;
  const header = `Container bundle${several ? ' set' : ''}: ${bundle.id} [${data.image}]${listedFlags(flags)}:`;
  const lines: [number, string][] = [[depth, header]];
  const below = belowNamed(bundle, options);
  for (const replica of data.replicas) {
    if (runsElsewhere(replica.container, options.only)) continue;
    if (options.bundleDetail || below.named) {
      const parts = [replica.ip, replica.child, replica.container, replica.remote].filter((part) => part !== null);
      const shown = parts.filter((part) => isReplicaPart(part, below));
      if (several && shown.length > 0) lines.push([depth + 1, `Replica[${replica.offset}]`]);
      for (const part of shown) lines.push(...resourceLines(ws, part, below, depth + 2));
      continue;
    }
    // A replica shows as its bundled instance, found where its container is.
    const shown = replica.child ?? replica.container;
    const node = replica.container.running[0] ?? null;
    let name = replica.remote ? replica.remote.id : replica.container.id;
    if (replica.ipAddress !== null) name += ` (${replica.ipAddress})`;
    lines.push([depth + 1, primitiveLine(ws, shown, name, node ?? 'here')]);
  }
  return lines;
}
