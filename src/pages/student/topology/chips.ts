import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { textWidth } from '../../../text/width';
import type { IdleState, PlaceState, ResourceView } from '../../../views/cluster-view';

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
  readonly managed: boolean;
  readonly label: string;
  readonly members: readonly Chip[];
  /** A group that shows only a mark for each member. */
  readonly isCollapsed: boolean;
}

/** Heights in CSS px, as resources.css has them. They only decide what is collapsed, so they needn't be exact. */
const HEIGHT = { chip: 23, line: 13, group: 2, dense: 16 } as const;
/** What a column's width loses to margins, borders and the state mark. */
const INSET = 42;
const MEMBER_INSET = 27;
const FONT_SIZE = 11.5;
const RUNNING: readonly (PlaceState | undefined)[] = ['started', 'promoted', 'unpromoted'];

/** On a card the cluster is evident, and in a group so is a prefix that the member shares with it. */
function labelOf({ id, parent }: ResourceView, column: number): string {
  const name = id.replace(/@.*/, '');
  if (textWidth(name, FONT_SIZE) <= column - INSET) return name;
  // pcs names booth's group booth-booth-group.
  if (parent === null) return name.replace(/^booth-.+-group$/, 'booth…');
  const prefix = [...name.matchAll(/[-_]/g)].findLast(({ index }) => parent.startsWith(name.slice(0, index + 1)));
  return prefix ? `…${name.slice(prefix.index + 1)}` : name;
}

function chipOf(view: PublicView, resource: ResourceView, machine: string | null, column: number): Chip {
  const place = resource.places.find((each) => each.machine === machine);
  const isInstance = resource.kind === 'clone' || resource.kind === 'bundle';
  const members = machine !== null && resource.kind === 'group' ? resource.parts : [];
  const ids = [resource.id, resource.primitive, ...resource.parts].map((id) => id?.replace(/@.*/, ''));
  const isUnnoticed =
    RUNNING.includes(place?.state) &&
    view.mechanism.unnoticed.some(
      (each) => each.kind === 'failure' && each.machine === machine && ids.includes(each.resource),
    );
  return {
    isUnnoticed,
    key: place && (isInstance || place !== resource.places[0]) ? `${resource.id} ${machine}` : resource.id,
    resource,
    machine,
    state: isUnnoticed ? 'failed' : (place?.state ?? resource.idle ?? 'stopped'),
    managed: place?.managed ?? true,
    label: machine === null ? resource.id : labelOf(resource, column),
    members: members.flatMap((id) => {
      const member = entryOf(view.resources, id);
      return member ? chipOf(view, member, machine, column) : [];
    }),
    // The booth daemon's group only distracts from the service that its ticket is for.
    isCollapsed: members.some((id) => entryOf(view.resources, id)?.agent?.endsWith(':booth-site')),
  };
}

/** The lines that a group's members take when they stand side by side. */
function linesOf(members: readonly Chip[], width: number): number {
  let [lines, used] = [1, 0];
  for (const { label } of members) {
    const needed = textWidth(label, FONT_SIZE) + MEMBER_INSET;
    if (used > 0 && used + needed > width) [lines, used] = [lines + 1, 0];
    used += needed;
  }
  return lines;
}

function heightOf({ label, resource, members, isCollapsed }: Chip, column: number, isRoomy: boolean): number {
  const room = column - INSET;
  const hasAddressLine =
    !resource.isFenceDevice &&
    resource.address !== null &&
    textWidth(label, FONT_SIZE) + 5.3 * resource.address.length + 6 > room;
  const own = HEIGHT.chip + HEIGHT.line * (Number(textWidth(label, FONT_SIZE) > room) + Number(hasAddressLine));
  if (members.length === 0 || isCollapsed) return own;
  return (
    own + HEIGHT.group + (isRoomy ? HEIGHT.chip * linesOf(members, room + 4) : totalHeight(members, column - 6, false))
  );
}

const totalHeight = (chips: readonly Chip[], column: number, isRoomy: boolean): number =>
  chips.reduce((sum, chip) => sum + heightOf(chip, column, isRoomy), 0);

/** Dense chips have no padding and no address, and take one line each. */
const denseHeight = (chips: readonly Chip[], column: number, isRoomy: boolean): number =>
  chips.reduce((sum, { members, isCollapsed }) => {
    if (members.length === 0 || isCollapsed) return sum + HEIGHT.dense;
    return sum + HEIGHT.group + HEIGHT.dense * (1 + (isRoomy ? linesOf(members, column - INSET + 4) : members.length));
  }, 0);

const topLevel = (view: PublicView) => Object.values(view.resources).filter(({ parent }) => parent === null);

/** The height that a card needs if all resources of its cluster come to it. Reserving it keeps the cards still. */
export function heightForAll(view: PublicView, site: string, column: number, isRoomy = false): number {
  const own = topLevel(view).filter((resource) => (resource.site ?? site) === site);
  return totalHeight(
    own.map((resource) => chipOf(view, resource, '', column)),
    column,
    isRoomy,
  );
}

const needsAttention = ({ state }: Chip) => state === 'failed' || state === 'blocked';

/**
 * The chips on a machine. If they need more than `room`, they are drawn densely, then groups are collapsed, last first,
 * and then chips are left out. Failed resources and the selected one always stay in sight.
 */
export function chipsOn(
  view: PublicView,
  machine: string,
  {
    column,
    room,
    selected,
    isRoomy = false,
  }: { isRoomy?: boolean; column: number; room: number; selected: string | null },
): { chips: Chip[]; hidden: number; height: number; isDense: boolean } {
  const chips = topLevel(view)
    .filter(({ places }) => places.some((place) => place.machine === machine))
    .map((resource) => chipOf(view, resource, machine, column))
    .sort((a, b) => Number(a.resource.isFenceDevice) - Number(b.resource.isFenceDevice));
  const isPinned = (chip: Chip): boolean =>
    needsAttention(chip) || chip.resource.id === selected || chip.members.some(isPinned);
  for (const [at, chip] of chips.entries())
    if (chip.members.some(isPinned)) chips[at] = { ...chip, isCollapsed: false };
  const isDense = totalHeight(chips, column, isRoomy) > room;
  const measure = (some: readonly Chip[]) => (isDense ? denseHeight : totalHeight)(some, column, isRoomy);
  for (let at = chips.length - 1; at >= 0 && measure(chips) > room; at--) {
    const chip = chips[at] as Chip;
    if (chip.members.length > 0 && !chip.members.some(isPinned)) chips[at] = { ...chip, isCollapsed: true };
  }
  const count = chips.length;
  const height = measure(chips);
  if (height <= room) return { chips, hidden: 0, height, isDense };
  const shown = [...chips];
  for (let at = count - 1; at > 0 && measure(shown) + HEIGHT.dense > room; at--)
    if (!isPinned(shown[at] as Chip)) shown.splice(at, 1);
  // The count takes as much space as a single chip.
  return count - shown.length > 1
    ? { chips: shown, hidden: count - shown.length, height: room, isDense }
    : { chips, hidden: 0, height, isDense };
}

/** The resources that run nowhere. */
export const idleChips = (view: PublicView): Chip[] =>
  topLevel(view)
    .filter(({ idle }) => idle !== null)
    .map((resource) => chipOf(view, resource, null, 0));
