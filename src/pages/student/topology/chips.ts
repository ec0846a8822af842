import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { IdleState, PlaceState, ResourceView } from '../../../views/cluster-view';
import { isGuestResource } from './services/guests';

export type ChipState = PlaceState | IdleState;

/** A resource in one place. */
export interface Chip {
  /** Stays the same when the resource moves, so that the move can be animated. */
  readonly key: string;
  readonly resource: ResourceView;
  /** Null in the tray of resources that run nowhere. */
  readonly machine: string | null;
  readonly state: ChipState;
  /** It has failed, and the cluster believes that it is running. */
  readonly isUnnoticed: boolean;
  /** Of a started group, the share of members that are not stopped. Otherwise 1. */
  readonly runningShare: number;
  /** The open task names it, or a part of it. */
  readonly isNamed: boolean;
  /** Fence devices and the booth daemon's group only distract from the service that they are there for. */
  readonly isHelper: boolean;
  readonly managed: boolean;
  readonly label: string;
  readonly members: readonly Chip[];
}

/** No chassis has room for more. */
const CHIPS_MAX = 20;
const RUNNING: readonly (PlaceState | undefined)[] = ['started', 'promoted', 'unpromoted'];

/** A resource's id without the suffix that names its cluster. */
export const plainId = (id: string): string => id.replace(/@.*/, '');

export function chipOf(view: PublicView, resource: ResourceView, machine: string | null): Chip {
  const place = resource.places.find((each) => each.machine === machine);
  const isInstance = resource.kind === 'clone' || resource.kind === 'bundle';
  const parts = machine !== null && resource.kind === 'group' ? resource.parts : [];
  const members = parts.flatMap((id) => {
    const member = entryOf(view.resources, id);
    return member ? chipOf(view, member, machine) : [];
  });
  const stopped = members.filter(({ state }) => state === 'stopped' || state === 'disabled');
  const ids = [resource.id, resource.primitive, ...resource.parts].map((id) => id?.replace(/@.*/, ''));
  const isUnnoticed =
    RUNNING.includes(place?.state) &&
    view.mechanism.unnoticed.some(
      (each) => each.kind === 'failure' && each.machine === machine && ids.includes(each.resource),
    );
  // Between the starts of two members, the group itself has no pending action.
  const isStarting = members.some(({ state }) => state === 'starting') && !members.some((each) => isPinned(each, null));
  const state = place && isStarting ? 'starting' : (place?.state ?? resource.idle ?? 'stopped');
  const words: readonly string[] = view.lab?.requests?.match(/[\w-]+/g) ?? [];

  return {
    isUnnoticed,
    runningShare: place?.state === 'started' && stopped.length > 0 ? 1 - stopped.length / members.length : 1,
    isNamed: words.some((word) => ids.includes(word)),
    isHelper: resource.isFenceDevice || members.some((member) => member.resource.agent?.endsWith(':booth-site')),
    key: place && (isInstance || place !== resource.places[0]) ? `${resource.id} ${machine}` : resource.id,
    resource,
    machine,
    state: isUnnoticed ? 'failed' : state,
    managed: place?.managed ?? true,
    label: machine === null ? resource.id : plainId(resource.id),
    members,
  };
}

/** Whether a state's mark, a fence device's bolt or a guest's screen stands before its name in the overview. */
export const hasMark = ({ state, resource }: Chip): boolean =>
  state !== 'started' || resource.isFenceDevice || isGuestResource(resource);

/** A group, or a clone of one. */
export const isGroup = ({ resource }: Chip): boolean => resource.parts.length > 0;

/** Failed resources and the selected one are the last to be left out. */
export const isPinned = ({ state, resource, members }: Chip, selected: string | null): boolean =>
  state === 'failed' ||
  state === 'blocked' ||
  resource.id === selected ||
  members.some((member) => isPinned(member, selected));

/** The chips on a machine or, for null, those of the resources that run nowhere. Fence devices come last. */
export function chipsOn(
  view: PublicView,
  machine: string | null,
  selected: string | null,
): { chips: Chip[]; omitted: number } {
  const isHere = ({ idle, places }: ResourceView) =>
    machine === null ? idle !== null : places.some((place) => place.machine === machine);
  const all = Object.values(view.resources)
    .filter((resource) => resource.parent === null && isHere(resource))
    .map((resource) => chipOf(view, resource, machine))
    // Any node can use a fence device, so nothing waits for one on a lost node.
    .filter(({ resource, state }) => !resource.isFenceDevice || state !== 'lost')
    .sort((a, b) => Number(a.resource.isFenceDevice) - Number(b.resource.isFenceDevice));

  const chips = all.filter((chip, at) => at < CHIPS_MAX || chip.isNamed || isPinned(chip, selected));
  return { chips, omitted: all.length - chips.length };
}
