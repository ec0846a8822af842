/** What the lines of a status say about each resource. */

import type { ClusterState, ResourceState } from '../../account/cluster-state';
import type { Source } from '../../evidence/source';
import type { Line } from '../lines';
import { say } from '../messages';
import type { StatusText } from './index';
import type { ListedInstance } from './resources';

const isPromoted = ({ role }: ListedInstance) => role === 'Master' || role === 'Promoted';
const isStopped = ({ role }: ListedInstance) => role === 'Stopped';
const isChanging = ({ role }: ListedInstance) => role.endsWith('ing');
const hasFailed = ({ flags }: ListedInstance) => flags.includes('FAILED');
const isDisabled = ({ flags }: ListedInstance) => flags.includes('disabled') || flags.includes('target-role:Stopped');

/** Pacemaker 1.1 doesn't always mark the resources of an unclean node. */
function lostNodes({ nodes, instances }: StatusText): Set<string> {
  return new Set([
    ...nodes.flatMap(({ name, isOnline }) => (isOnline ? [] : name)),
    ...instances.flatMap((each) => (each.flags.includes('UNCLEAN') ? each.nodes : [])),
  ]);
}

function mayRunTwice(instances: readonly ListedInstance[]): boolean | null {
  if (instances.some(({ isCloned, fenceAgent }) => isCloned || fenceAgent !== undefined)) return true;

  return instances.some(({ isCloned }) => isCloned === null) ? null : false;
}

export function resourcesOf(
  status: StatusText,
  failures: readonly { resource: string; node: string; sources?: readonly Source[] }[],
  cite: (line: Line) => Source[],
): ResourceState[] {
  const lost = lostNodes(status);
  const failuresOf = Map.groupBy(failures, ({ resource }) => resource);
  const active = status.instances.filter((each) => !isStopped(each) && !hasFailed(each));
  const topsOf = (instances: readonly ListedInstance[]) => new Set(instances.map(({ top }) => top));
  const [activeTops, listedTops] = [topsOf(active), topsOf(active.filter(({ isList }) => isList))];
  const promotedTops = topsOf(active.filter(isPromoted));
  return [...Map.groupBy(status.instances, ({ id }) => id)].map(([id, own]) => {
    const has = (flag: string) => own.some(({ flags }) => flags.includes(flag));
    // A cloned group is listed by its own name where it is whole, and by its members elsewhere.
    const isIdle = own.every((each) => isStopped(each) && !(each.isList ? activeTops : listedTops).has(each.top));
    const conditions = {
      blocked: has('blocked'),
      failed: own.some(hasFailed) && !has('failure ignored'),
      explained: isIdle && own.some(isDisabled),
      stopped: isIdle,
      unpromoted: own.some(({ role, top }) => /^(?:Slave|Unpromoted)$/.test(role) && !promotedTops.has(top)),
      unmanaged: has('unmanaged') || has('maintenance'),
    };
    const cloned = own.find(({ isCloned }) => isCloned);
    const failedNow = own.filter(hasFailed).flatMap(({ nodes }) => nodes);
    return {
      id,
      places: own
        .filter((each) => !isStopped(each) && !isChanging(each) && !hasFailed(each))
        .flatMap((each) =>
          each.nodes.map((node) => ({ node, role: isPromoted(each) ? ('promoted' as const) : ('running' as const) })),
        )
        .filter(({ node }) => !lost.has(node)),
      condition: (Object.keys(conditions) as (keyof typeof conditions)[]).find((name) => conditions[name]) ?? 'sound',
      mayRunTwice: mayRunTwice(own),
      bundle: own[0]?.bundle,
      hasAddress: own.some(({ hasAddress }) => hasAddress),
      sources: own.flatMap(({ line }) => cite(line)),
      clone: cloned && { id: cloned.top, isWhole: own.some(({ isList }) => isList) },
      failureSources: failuresOf.get(id)?.flatMap(({ sources = [] }) => sources),
      failedOn: [...new Set(failedNow.length > 0 ? failedNow : failuresOf.get(id)?.map(({ node }) => node))],
    };
  });
}

/** The detailed layout, and the lists of old releases, don't say where an instance of a clone is stopped. */
function withStoppedPlaces({ instances, nodes }: StatusText): ListedInstance[] {
  const members = nodes.flatMap(({ name, isRemote }) => (isRemote ? [] : name));
  const byTop = Map.groupBy(instances, ({ top }) => top);

  return instances.map((each) => {
    const isPlaceless = isStopped(each) && each.isCloned && each.nodes.every((node) => /:\d+$/.test(node));
    if (!isPlaceless) return each;

    // A cloned group is listed by its own name where it is whole.
    const alike = (byTop.get(each.top) ?? []).filter(({ id, isList }) => isList || id === each.id);
    const taken = alike.flatMap((other) => (isStopped(other) ? [] : other.nodes));
    return { ...each, isList: true, nodes: members.filter((name) => !taken.includes(name)) };
  });
}

/** Sentences for what a status shows beyond each resource's condition and places. */
export function explanationsOf(status: StatusText, resources: readonly ResourceState[]): ClusterState['explanations'] {
  const lost = lostNodes(status);
  const nodesThatAre = (wanted: string) =>
    new Set(status.nodes.flatMap(({ name, condition }) => (condition === wanted ? name : [])));
  const [online, offline] = [nodesThatAre('online'), nodesThatAre('offline')];
  const running = new Set(resources.flatMap(({ id, places }) => (places.length > 0 ? id : [])));
  const instances = withStoppedPlaces(status);
  const about = (
    topic: 'unclean' | 'pending' | 'doubled' | 'absent',
    applies: (instance: ListedInstance, node: string) => boolean,
  ) => {
    const found = instances
      .map((each) => ({ ...each, where: each.nodes.filter((node) => applies(each, node)).join(', ') }))
      .filter(({ where }) => where);
    return [
      ...Map.groupBy(found, ({ where, role }) => (topic === 'pending' ? `${where} ${role}` : where)).values(),
    ].map((same) => {
      const { where, role } = same[0] as (typeof found)[number];
      // A clone may be meant to run on only some nodes.
      return {
        text: say((t) => t[topic]([...new Set(same.map(({ id }) => id))].join(', '), where, role)),
        isDisabled: topic === 'absent',
      };
    });
  };
  const disabled = resources.flatMap(({ id, condition }) => (condition === 'explained' ? id : [])).join(', ');
  return [
    ...(disabled ? [{ text: say((t) => t.disabled(disabled)), isDisabled: true }] : []),
    ...status.disconnected.map(({ resource, node }) => ({
      text: say((t) => t.disconnected(resource, node)),
      isDisabled: false,
    })),
    ...about('unclean', (each, node) => !isStopped(each) && lost.has(node) && !offline.has(node)),
    ...about(
      'pending',
      (each, node) => isChanging(each) || (!isStopped(each) && !hasFailed(each) && offline.has(node)),
    ),
    ...about('doubled', ({ isList, nodes }) => !isList && nodes.length > 1 && !nodes.some((node) => lost.has(node))),
    ...about('absent', (each, node) => each.isList && isStopped(each) && running.has(each.id) && online.has(node)),
  ];
}
