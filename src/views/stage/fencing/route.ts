/** What the drawing of every kind of path is made from. */
import { entryOf } from '../../../kernel/records';
import { agentParameters } from '../../../pacemaker/fencer/runs';
import type { Machine } from '../../../world/machine';
import type { Hop } from '../../../world/refusal';
import type { World } from '../../../world/world';
import type { FencingMessages } from './messages';
import type { HopKind, PathHop, PathProblem } from './path-view';
import type { Probe } from './probe';
import type { Device, Target } from './ways';

export interface Route {
  readonly world: World;
  readonly t: FencingMessages;
  readonly target: Target;
  readonly device: Device;
  /** The devices that must all succeed for the node to count as fenced, this one included. */
  readonly level: readonly Device[];
  /** The node that asks, or any node if none can. */
  readonly from: Machine;
  /** Undefined while it isn't known, or is withheld. */
  readonly probe: Probe | undefined;
}

/** What one kind of device has between the agent and the node. */
export interface Medium {
  hops(route: Route): PathHop[];
  /** Where each refusal of the simulator lies on the path. Any other lies in the network. */
  readonly places: Partial<Record<Hop, HopKind>>;
  /** What explains a failure of the agent better than its refusal does. */
  rootCause?(route: Route): PathProblem | undefined;
  /** The machine that the path really acts on. */
  victim(route: Route, probe: Probe): string | undefined;
  /** What is wrong although the agent has succeeded, and has acted on no other machine. */
  flaw(route: Route, probe: Probe): PathProblem | undefined;
  /** The state of the machine at the end, if its power doesn't tell. */
  stateOf?(route: Route, machine: Machine): string | undefined;
}

/** What the fencer passes to the agent under the first of these names that it has. */
export function optionOf({ device, target }: Pick<Route, 'device' | 'target'>, ...names: string[]): string | undefined {
  const parameters = agentParameters(device, target.node);
  return names.flatMap((name) => entryOf(parameters, name) ?? [])[0];
}

export const plugIn = (route: Pick<Route, 'device' | 'target'>): string | undefined => optionOf(route, 'plug', 'port');

export const refusal = (hop: HopKind, text: string): PathProblem => ({ tone: 'bad', hop, text });

/** A fault of a path whose agent reports success. */
export const silentFault = (hop: HopKind, text: string): PathProblem => ({ tone: 'bad', hop, text, isSilent: true });

export const weakness = (hop: HopKind, text: string): PathProblem => ({ tone: 'warn', hop, text, isSilent: true });

export const dangerToData = (hop: HopKind, text: string): PathProblem => ({
  ...weakness(hop, text),
  endangersData: true,
});
