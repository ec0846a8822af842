import { instanceCounts } from '../../../../pacemaker/display/cluster-text';
import { runsElsewhere } from '../../../../pacemaker/display/resource-text';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Node, Resource } from '../../../../pacemaker/scheduler/model/resource';
import { isActive, isFullyActive, isRemote } from '../../../../pacemaker/scheduler/model/tree';
import { ctime } from '../../../../pacemaker/time';
import type { FencingRecord } from '../../../../world/fencing';
import type { Section } from './sections';

/** Everything that a display is made from. */
export interface StatusView {
  cluster: Cluster;
  /** Unix ms of the display. */
  now: number;
  sections: ReadonlySet<Section>;
  /** pacemakerd's state and words for it; null when a file is shown. */
  launcher: { state: string; text: string } | null;
  /** Fencing history; null when a file is shown. */
  fencing: readonly FencingRecord[] | null;
  /** The fencer takes no clients yet. */
  fencerStarts?: boolean;
  /** Stopped resources too. */
  inactive: boolean;
  byNode: boolean;
  brief: boolean;
  /** Resources that the configuration only implies (`--output-as=xml`). */
  internal: boolean;
  /** Node ids, instances of clones, parts of bundles. */
  detail: boolean;
  /** Resources' descriptions. */
  descriptions?: boolean;
  /** The node that runs the tool; absent when a file is shown. */
  localNode?: string | undefined;
  /** Times of operations. */
  timing: boolean;
  /** Names of the nodes to show; null = all. */
  onlyNodes: ReadonlySet<string> | null;
  /** Id of the resource to show; null = all. */
  onlyResources: ReadonlySet<string> | null;
}

export interface SummaryFacts {
  stack: string;
  dc: Node | null;
  dcVersion: string;
  quorate: boolean;
  mixed: boolean;
  lastUpdate: string;
  lastChange: { time: string; user: string; client: string; origin: string };
  nodes: number;
  resources: number;
  disabled: number;
  blocked: number;
}

/** Nodes whose controllers report different feature sets (or none) make a mixed-version partition. */
function isMixed(cluster: Cluster): boolean {
  const sets = new Set<string>();
  for (const node of cluster.nodes) {
    if (isRemote(node) || !node.online) continue;
    sets.add(node.attributes.get('#feature-set') ?? '');
  }
  return sets.size > 1;
}

export function summaryFacts(view: StatusView): SummaryFacts {
  const { cluster } = view;
  const { attributes } = cluster.cib;
  return {
    stack: cluster.options.configured.get('cluster-infrastructure') ?? 'unknown',
    dc: cluster.dc,
    dcVersion: cluster.options.configured.get('dc-version') ?? 'unknown',
    quorate: cluster.hasQuorum,
    mixed: isMixed(cluster),
    lastUpdate: ctime(view.now),
    lastChange: {
      time: attributes['cib-last-written'] ?? '',
      user: attributes['update-user'] ?? '',
      client: attributes['update-client'] ?? '',
      origin: attributes['update-origin'] ?? '',
    },
    nodes: cluster.nodes.length,
    ...instanceCounts(cluster),
  };
}

/** Nodes in the order of the display. */
export function shownNodes(view: StatusView): Node[] {
  return view.cluster.nodes.filter((node) => view.onlyNodes === null || view.onlyNodes.has(node.name));
}

/** Whether a resource, or one that holds it or that it holds, was asked for. */
export function isShown(view: StatusView, resource: Resource): boolean {
  const wanted = view.onlyResources;
  if (wanted === null) return true;
  const names = (each: Resource) => [each.id, each.id.replace(/:\d+$/, '')];
  const below = (each: Resource): boolean => names(each).some((name) => wanted.has(name)) || each.children.some(below);
  if (below(resource)) return true;
  for (let at = resource.parent; at; at = at.parent) if (names(at).some((name) => wanted.has(name))) return true;
  return false;
}

/** Whether the resource's own name was asked for. */
export function isNamed(view: StatusView, resource: Resource): boolean {
  const wanted = view.onlyResources;
  return wanted === null || wanted.has(resource.id) || wanted.has(resource.id.replace(/:\d+$/, ''));
}

/** Which nodes are looked at, for the displays of resources; undefined = all. */
export function nodeFilter(view: StatusView): ((node: Node) => boolean) | undefined {
  const { onlyNodes } = view;
  return onlyNodes === null ? undefined : (node) => onlyNodes.has(node.name);
}

/**
 * The resources of the list: active ones where they run on a node that is looked at; with nodes listed with what runs
 * there, only those that aren't wholly active.
 */
export function listedResources(view: StatusView): Resource[] {
  return view.cluster.resources.filter((resource) => {
    // Connections to guests are nodes to a reader, resources to a program.
    if (resource.meta.get('internal_rsc') === 'true' && !view.internal && !view.detail) return false;
    const active = isActive(resource);
    if (resource.orphan && !active) return false;
    if (!view.inactive && !active) return false;
    if (view.byNode && isFullyActive(resource)) return false;
    if (active && runsElsewhere(resource, nodeFilter(view))) return false;
    return isShown(view, resource);
  });
}

/** With details `node1 (1)`, where the id tells anything. */
export function nodeLabel(view: StatusView, node: Node): string {
  return view.detail && node.kind !== 'guest' && node.id !== node.name ? `${node.name} (${node.id})` : node.name;
}

/** What the summary says about the local daemons, in releases that put it there. */
export function liveFacts(view: StatusView): Partial<Pick<StatusView, 'launcher' | 'localNode'>> {
  return view.cluster.release.display.launcherInSummary ? view : {};
}
