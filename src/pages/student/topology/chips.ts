import type { IdleState, PlaceState, ResourceView } from '../../../engine/views/view';

/** Chip sizes in CSS px. */
export const CHIP = { height: 20, tall: 33, gap: 3, inset: 7, tray: 24, more: 32 } as const;

export type ChipState = PlaceState | IdleState;

/** A resource drawn in one place. Coordinates are relative to the top left corner of its card or the tray. */
export interface Chip {
  /** The identity used for animation. It is stable when a resource moves; clone instances have one per machine. */
  readonly key: string;
  readonly resource: ResourceView;
  /** Null for a chip in the tray of stopped resources. */
  readonly machine: string | null;
  readonly state: ChipState;
  readonly managed: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly label: string;
  /** An IP address, shown beside or below the name. */
  readonly note: string;
  readonly isTall: boolean;
  /** States of the members of a collapsed group. */
  readonly dots: readonly ChipState[];
  /** An expanded group, drawn behind its members' chips. */
  readonly isContainer: boolean;
}

/** The `+3` badge that counts the chips that don't fit. */
export interface OverflowBadge {
  readonly machine: string | null;
  readonly count: number;
  /** Whether the badge is in the card's header rather than below the chips. */
  readonly inHeader: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Stack {
  readonly chips: readonly Chip[];
  readonly more: OverflowBadge | null;
  /** Total height; 0 if empty. */
  readonly height: number;
  /** True if no group was collapsed and no chip was left out. */
  readonly isComplete: boolean;
}

/** Estimates the width of text in the interface font from character classes, without touching the DOM. */
export function textWidth(text: string, size: number): number {
  let width = 0;
  for (const letter of text)
    width += letter > '\u2e80' ? 1 : /[ilj.,:;|!'()]/.test(letter) ? 0.3 : /[mwMW@]/.test(letter) ? 0.86 : 0.56;
  return width * size;
}

function truncate(text: string, size: number, room: number): string {
  if (textWidth(text, size) <= room) return text;
  let length = text.length - 1;
  while (length > 1 && textWidth(`${text.slice(0, length)}…`, size) > room) length--;
  return `${text.slice(0, length)}…`;
}

const NAME_FONT_SIZE = 12;
const NOTE_FONT_SIZE = 10.5;
/** Width of the state mark left of the name, and of the "unmanaged" mark on the right. */
const MARK = 22;
const UNMANAGED = 14;

interface ChipItem {
  readonly resource: ResourceView;
  readonly state: ChipState;
  readonly managed: boolean;
  readonly members: readonly ChipItem[];
}

/** The top-level resources on a machine, with group members nested. */
function itemsOn(resources: Readonly<Record<string, ResourceView>>, machine: string): ChipItem[] {
  return Object.values(resources).flatMap((resource): ChipItem[] => {
    if (resource.parent !== null) return [];
    const place = resource.places.find((each) => each.machine === machine);
    if (!place) return [];
    const members = resource.kind === 'group' ? resource.parts.flatMap((id) => resources[id] ?? []) : [];
    return [
      {
        resource,
        state: place.state,
        managed: place.managed,
        members: members.map((member) => {
          const there = member.places.find((each) => each.machine === machine);
          return {
            resource: member,
            state: there?.state ?? member.idle ?? 'stopped',
            managed: there?.managed ?? true,
            members: [],
          };
        }),
      },
    ];
  });
}

function chipOf(
  seen: ChipItem,
  machine: string | null,
  x: number,
  y: number,
  width: number,
  part: Partial<Chip> = {},
): Chip {
  const { resource, state, managed } = seen;
  const room = width - MARK - 6 - (managed ? 0 : UNMANAGED);
  const note = resource.address ?? '';
  const dots = part.dots ?? [];
  const noteWidth = note === '' ? dots.length * 11 : textWidth(note, NOTE_FONT_SIZE) + 8;
  const fits = textWidth(resource.id, NAME_FONT_SIZE) + noteWidth <= room;
  const isTall = note !== '' && !fits;
  return {
    key: keyOf(resource, machine),
    resource,
    machine,
    state,
    managed,
    x,
    y,
    width,
    height: isTall ? CHIP.tall : CHIP.height,
    label: truncate(resource.id, NAME_FONT_SIZE, isTall || fits ? room : Math.max(40, room - noteWidth)),
    note: truncate(note, NOTE_FONT_SIZE, room),
    isTall,
    dots,
    isContainer: false,
    ...part,
  };
}

/**
 * A primitive or group keeps its key wherever it runs, so that a move is animated. Other instances are keyed by
 * machine.
 */
function keyOf(resource: ResourceView, machine: string | null): string {
  if (machine === null) return resource.id;
  const isFirst = resource.places[0]?.machine === machine;
  const isSingle = resource.kind === 'primitive' || resource.kind === 'group';
  return isSingle && (isFirst || resource.places.length === 0) ? resource.id : `${resource.id}@${machine}`;
}

/** The horizontal space for chips, and the number of columns that short chips may use. */
interface FlowArea {
  readonly machine: string;
  readonly x: number;
  readonly width: number;
  readonly columns: 1 | 2;
}

const COLUMN_GAP = 4;
/** The x offset of a card's name. */
const NAME_X = 27;
/** Minimum card width at which the header has room for the overflow badge. */
const BADGE_MIN_CARD_WIDTH = 150;

/** Whether a chip fits into `width` without truncation. */
function isShort({ resource, members }: ChipItem, width: number): boolean {
  if (resource.address !== null) return false;
  return textWidth(resource.id, NAME_FONT_SIZE) + Math.min(6, members.length) * 11 <= width - MARK - 4;
}

/** Lays out chips in rows, expanding the first `open` groups. Returns the chips and the y position of the next row. */
function flow(seen: readonly ChipItem[], area: FlowArea, y: number, open: number): { chips: Chip[]; end: number } {
  const half = (area.width - COLUMN_GAP) / 2;
  const chips: Chip[] = [];
  let [at, groups] = [y, 0];
  let free: number | null = null;
  for (const each of seen) {
    const { members } = each;
    if (members.length > 0 && groups++ < open) {
      if (free !== null) at = free;
      free = null;
      const inner = { ...area, x: area.x + 5, width: area.width - 10 };
      const content = flow(members, inner, at + CHIP.height + 1, 0);
      const height = content.end - at + 1;
      chips.push(
        chipOf(each, area.machine, area.x, at, area.width, { height, isContainer: true }),
        ...content.chips.map((chip) => ({ ...chip, key: `${each.resource.id}/${chip.key}` })),
      );
      at = content.end + 1 + CHIP.gap;
      continue;
    }
    const dots = members.slice(0, 6).map(({ state }) => state);
    if (area.columns === 2 && isShort(each, half)) {
      if (free !== null) {
        chips.push(chipOf(each, area.machine, area.x + half + COLUMN_GAP, at, half, { dots }));
        [at, free] = [free, null];
      } else {
        chips.push(chipOf(each, area.machine, area.x, at, half, { dots }));
        free = at + CHIP.height + CHIP.gap;
      }
      continue;
    }
    if (free !== null) [at, free] = [free, null];
    const chip = chipOf(each, area.machine, area.x, at, area.width, { dots });
    chips.push(chip);
    at += chip.height + CHIP.gap;
  }
  return { chips, end: free ?? at };
}

/**
 * Stacks a machine's resources. If space is short, it collapses groups (last first) and then replaces chips with a
 * count.
 */
export function stackOn(
  resources: Readonly<Record<string, ResourceView>>,
  machine: string,
  { width: cardWidth, columns, room, pinned }: { width: number; columns: 1 | 2; room: number; pinned: string | null },
): Stack {
  const seen = itemsOn(resources, machine);
  if (seen.length === 0) return { chips: [], more: null, height: 0, isComplete: true };
  const area: FlowArea = { machine, x: CHIP.inset, width: cardWidth - 2 * CHIP.inset, columns };
  const groups = seen.filter(({ members }) => members.length > 0).length;
  for (let open = groups; open >= 0; open--) {
    const { chips, end } = flow(seen, area, 0, open);
    if (end <= room) return { chips, more: null, height: end, isComplete: open === groups };
  }
  // Keep the selected resource visible.
  const isFirst = ({ resource }: ChipItem) =>
    resource.id === pinned || (pinned !== null && resource.parts.includes(pinned));
  seen.sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
  // The badge goes into the card's header, or into its own row if the card is narrow.
  const inHeader = cardWidth >= BADGE_MIN_CARD_WIDTH;
  const row = inHeader ? 0 : CHIP.height + CHIP.gap;
  for (let shown = seen.length - 1; shown >= 0; shown--) {
    const { chips, end } = flow(seen.slice(0, shown), area, 0, 0);
    if (end + row > room && shown > 0) continue;
    const place = inHeader
      ? { x: NAME_X + textWidth(machine, 14) + 9, y: 0, width: CHIP.more }
      : { x: area.x, y: end, width: area.width };
    return {
      chips,
      more: { machine, count: seen.length - shown, inHeader, ...place },
      height: end + row,
      isComplete: false,
    };
  }
  return { chips: [], more: null, height: 0, isComplete: false };
}

/** Lays out the resources that run nowhere, in at most `maxRows` rows. */
export function trayOf(
  resources: Readonly<Record<string, ResourceView>>,
  from: number,
  width: number,
  maxRows: number,
): Stack {
  const idle = Object.values(resources).filter(({ parent, idle: state }) => parent === null && state !== null);
  const chips: Chip[] = [];
  let [x, row] = [from, 0];
  for (const [index, resource] of idle.entries()) {
    const chipWidth = Math.min(150, Math.ceil(textWidth(resource.id, NAME_FONT_SIZE)) + MARK + 10);
    if (x > from && x + chipWidth > width) [x, row] = [from, row + 1];
    const isLastRow = row === maxRows - 1;
    const mustCount = isLastRow && index < idle.length - 1 && x + chipWidth + 40 > width;
    if (row >= maxRows || mustCount) {
      const count = idle.length - index;
      return {
        chips,
        more: { machine: null, count, inHeader: false, x, y: (maxRows - 1) * CHIP.tray, width: 36 },
        height: maxRows * CHIP.tray,
        isComplete: false,
      };
    }
    const seen: ChipItem = { resource, state: resource.idle ?? 'stopped', managed: true, members: [] };
    const chip = chipOf(seen, null, x, row * CHIP.tray, chipWidth);
    chips.push({
      ...chip,
      note: '',
      isTall: false,
      height: CHIP.height,
      label: truncate(resource.id, NAME_FONT_SIZE, chipWidth - MARK - 4),
    });
    x += chipWidth + 5;
  }
  return { chips, more: null, height: chips.length === 0 ? 0 : (row + 1) * CHIP.tray, isComplete: true };
}
