import { rcText } from '../exit-status';
import { isActive } from '../scheduler/actions/resource-action';
import { primitivesOf } from '../scheduler/model/resource';
import { Role } from '../scheduler/model/role';
import type { Node, Resource } from '../scheduler/model/types';
import type { WorkingSet } from '../scheduler/model/working-set';
import { maskedProbeStatus } from '../scheduler/unpack/history-failure';
import { compareNames } from './natural-order';

interface CloneView {
  inactive: boolean;
  cloneDetail?: boolean;
  only?: (node: Node) => boolean;
  /** The clone's target-role. */
  target: Role;
}

/** What stands below a clone's title. */
interface CloneLayout {
  /** Instances that get lines of their own. */
  spelledOut: Resource[];
  /** Everything else, as `Started: [ node1 node2 ]`. */
  nodeLists: string[];
}

/** A node, and the label of the list that it stands in. */
type Entry = readonly [label: string, node: Node];

const membersOf = (instance: Resource): Resource[] => [...primitivesOf(instance)];
const nodesOf = (resource: Resource): Node[] => [...new Set(membersOf(resource).flatMap(({ running }) => running))];
const isPromoted = (instance: Resource): boolean => membersOf(instance).some(({ role }) => role === Role.Promoted);

/** Whether a node's name says all there is to say about an instance. */
function isUneventful(instance: Resource): boolean {
  const nodes = nodesOf(instance);
  return (
    nodes.length === 1 &&
    nodes.every(({ online }) => online) &&
    membersOf(instance).every(
      (member) => isActive(member) && member.managed && !(member.failed || member.orphan || member.pendingTask),
    )
  );
}

/** One line for each label, in the order in which the labels first occur. */
function listsOf(entries: readonly Entry[]): string[] {
  return [...new Set(entries.map(([label]) => label))].map((label) => {
    const names = entries.filter(([each]) => each === label).map(([, node]) => node.name);
    return `${label}: [ ${names.sort(compareNames).join(' ')} ]`;
  });
}

function runningEntries(clone: Resource, instances: readonly Resource[], target: Role): Entry[] {
  const under = (label: string, some: readonly Resource[]) => some.flatMap(nodesOf).map((node): Entry => [label, node]);
  const unpromoted = target === Role.Unpromoted ? 'Unpromoted (target-role)' : 'Unpromoted';
  const others = instances.filter((instance) => !isPromoted(instance));
  return [
    ...under('Promoted', instances.filter(isPromoted)),
    ...under(clone.promotable ? unpromoted : 'Started', others),
  ];
}

/** Nodes that could take an instance, while the clone has fewer sound ones than it should. */
function vacantEntries(ws: WorkingSet, clone: Resource, view: CloneView): Entry[] {
  if (clone.children.filter(isUneventful).length >= (clone.clone?.max ?? 0)) return [];
  const allowed = ws.nodes.filter((node) => clone.allowed[node.index]);
  // In an opt-in cluster a clone may be allowed nowhere. It is then stopped wherever it has been probed.
  const probed = (node: Node) => membersOf(clone).some((member) => member.known.has(node));
  // What was left unmanaged on a node that shut down cleanly is listed as stopped as well.
  const occupied = nodesOf(clone).filter(({ online, unclean }) => online || unclean || clone.managed);
  const stopped = view.target === Role.Stopped ? 'Stopped (disabled)' : 'Stopped';
  return (allowed.length > 0 ? allowed : ws.nodes.filter(probed))
    .filter((node) => !occupied.includes(node) && (view.only?.(node) ?? true))
    .map((node): Entry => {
      const probe = maskedProbeStatus(ws, clone, node);
      return [probe === null ? stopped : `Stopped (${rcText(probe)})`, node];
    })
    .sort(([a], [b]) => compareNames(a, b));
}

/** How `instances`, which are those of `clone` that were asked for, are shown. */
export function cloneLayout(ws: WorkingSet, clone: Resource, instances: Resource[], view: CloneView): CloneLayout {
  const active = instances.filter((instance) => isActive(instance, false));
  if (view.cloneDetail || clone.unique) {
    const showsStopped = (instance: Resource) =>
      (view.cloneDetail || !instance.orphan) && (view.inactive || instance.variant === 'primitive');
    return { spelledOut: instances.filter((each) => active.includes(each) || showsStopped(each)), nodeLists: [] };
  }
  // An instance that is being stopped no longer counts as active, but it is listed among the inactive ones.
  const isStopping = (instance: Resource) => view.inactive && instance.pendingTask === 'stop';
  return {
    spelledOut: instances.filter((each) => (active.includes(each) ? !isUneventful(each) : isStopping(each))),
    nodeLists: listsOf([
      ...runningEntries(clone, active.filter(isUneventful), view.target),
      ...(view.inactive ? vacantEntries(ws, clone, view) : []),
    ]),
  };
}
