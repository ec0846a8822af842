/** By which devices each node would be fenced, and what stands in the way. */
import { hostNames } from '../../../pacemaker/fencer/hosts';
import { configuredLevelsFor } from '../../../pacemaker/fencer/topology';
import type { Node, Primitive } from '../../../pacemaker/scheduler/model/resource';
import { parseMilliseconds } from '../../../pacemaker/scheduler/values/interval';
import { allows, locationsOf } from './allowed-nodes';
import { type Configuration, isDisabled } from './configuration';

/** One way to fence a node: a level of its topology, or a single device. All of its devices must succeed. */
export interface Method {
  readonly target: Node;
  readonly devices: readonly Primitive[];
  /** The ids that a level names, and that are no fence device for this node. */
  readonly strays: readonly string[];
}

/** The nodes that need a fence device. A guest node is fenced by restarting its machine. */
export function targetsOf({ cluster, members }: Configuration): Node[] {
  if (!cluster.options.stonithEnabled || members.length < 2) return [];
  return cluster.nodes.filter(({ kind, connection }) =>
    kind === 'remote' ? connection !== null && !isDisabled(connection) : kind === 'cluster',
  );
}

/** Whether a lost node is trusted to reset itself. */
export function usesWatchdog({ cluster: { options } }: Configuration): boolean {
  const timeout = options.configured.get('stonith-watchdog-timeout') ?? '0';
  return options.haveWatchdog && (timeout.startsWith('-') || (parseMilliseconds(timeout) ?? 0) > 0);
}

/** A device without a static list is asked at the time of fencing, so it may cover any node. */
export function mayCover(parameters: Readonly<Record<string, string>>, { name }: Pick<Node, 'name'>): boolean {
  const { pcmk_host_list: list, pcmk_host_map: map, pcmk_host_check: check } = parameters;
  const isStatic = check === undefined ? (list ?? map) !== undefined : check.toLowerCase() === 'static-list';
  const mapped = (map ?? '').split(/[;\s]+/).map((entry) => entry.replace(/[:=].*/, ''));
  return !isStatic || [...hostNames(list ?? ''), ...mapped].some((each) => each.toLowerCase() === name.toLowerCase());
}

function methodsOf(configuration: Configuration, target: Node): Method[] {
  const { cluster, devices } = configuration;
  const covering = devices.filter((device) => mayCover(Object.fromEntries(cluster.parameters(device, null)), target));
  const levels = configuredLevelsFor(cluster.cib, target.name) ?? covering.map(({ baseId }) => [baseId]);
  return levels.map((ids) => ({
    target,
    devices: covering.filter(({ baseId }) => ids.includes(baseId)),
    strays: ids.filter((id) => id !== 'watchdog' && !covering.some(({ baseId }) => baseId === id)),
  }));
}

/** The other members, which would have to carry out the fencing. */
export const peersOf = ({ members }: Configuration, target: Node): Node[] => members.filter((node) => node !== target);

export const isBanned = (configuration: Configuration, device: Primitive, target: Node): boolean =>
  !peersOf(configuration, target).some((peer) => allows(configuration, locationsOf(configuration, device), peer));

/** fence_kdump only recognises a node that has crashed. */
const onlyListens = ({ devices }: Method) =>
  devices.length > 0 && devices.every(({ agent }) => agent.type === 'fence_kdump');

/** The methods that could stop a node that still runs. */
export const forcefulMethodsOf = (configuration: Configuration, target: Node): Method[] =>
  methodsOf(configuration, target).filter((method) => !onlyListens(method));

/** For each node that no method can fence, the methods that should. */
export function unfenceable(configuration: Configuration): { target: Node; methods: Method[] }[] {
  const works = ({ target, devices, strays }: Method) =>
    strays.length === 0 && devices.every((device) => !isDisabled(device) && !isBanned(configuration, device, target));
  return targetsOf(configuration)
    .filter((target) => !usesWatchdog(configuration) || configuredLevelsFor(configuration.cluster.cib, target.name))
    .map((target) => ({ target, methods: forcefulMethodsOf(configuration, target) }))
    .filter(({ methods }) => !methods.some(works));
}

/** What the fencer asks of a method's devices. A reboot through several devices becomes off and on. */
export const actionOf = ({ cluster }: Configuration, { devices }: Method): 'reboot' | 'off' =>
  cluster.options.stonithAction === 'reboot' && devices.length === 1 ? 'reboot' : 'off';
