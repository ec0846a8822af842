import type { PublicView } from '../../../engine/view';
import { type Arrangement, arrange } from './arrange';
import { shownClients } from './Clients';
import { heightForAll } from './chips';
import { SIDE } from './drawing';
import { fencingHeight } from './Fencing';
import { linksHeight } from './links';
import { networksOf } from './NetworkRails';

/** A box larger than these (CSS px) usually means a projector, so the drawing grows with it, at most by SCALE_MAX. */
const WIDE_BOX = { width: 900, height: 325 } as const;
const TALL_BOX = { width: 420, height: 440 } as const;
const SCALE_MAX = 1.7;
/** In a lower box the wide form shrinks a little, to keep the fencings at its bottom in sight. */
const WIDE_HEIGHT_MIN = 290;
/** A large cluster has deeper links and more resources on each card. */
const LARGE = { nodes: 7, heightMin: 345 } as const;
const SCALE_MIN = 0.85;
const WIDE_FROM = 660;
const ROOMY_FROM = { width: 500, column: 176 } as const;
const PADDING = 4;
/** The least height for a card's contents: enough for a fence notice and one chip. */
const ROOM_MIN = 74;
export const TIMER_HEIGHT = 40;

export interface Layout extends Arrangement {
  readonly scale: number;
  /** The client is to the left of the nodes and the servers to the right, instead of above and below. */
  readonly isWide: boolean;
  /** A card is wide enough to have its state, and the members of a group, side by side. */
  readonly isRoomy: boolean;
  readonly hasTitles: boolean;
  /** Where the network plugs are. */
  readonly plugs: 'cards' | 'rails' | null;
  /** The height that each card reserves for resources and timers. */
  readonly room: number;
}

export const hasDrbd = (view: PublicView) => Object.values(view.machines).some(({ roles }) => roles?.includes('drbd'));

export const roleRails = ({ roles: { copies, routers, guests } }: PublicView): number =>
  new Set([
    ...copies.map(({ system }) => system),
    ...routers.map(({ address }) => address),
    ...guests.map(({ name }) => name),
  ]).size;

const replicationHeight = (view: PublicView) => 52 * (Number(hasDrbd(view)) + roleRails(view));

export const hasServers = (view: PublicView, { servers }: Arrangement) => servers.length + view.disks.length > 0;

/** Estimates the height of everything but the cards' contents and the network plugs. */
function fixedHeight(view: PublicView, layout: Omit<Layout, 'plugs' | 'room'>): number {
  const { rows, servers, unused, hasTitles, isWide, isRoomy } = layout;
  const rails = Math.min(4, view.disks.length) + servers.filter(({ roles }) => !roles?.includes('target')).length;
  const each = (isRoomy ? 72 : 80) + (hasTitles ? 24 : 0) + replicationHeight(view) + (isWide ? 0 : rails * 22);
  const clients = shownClients(view.clients).length;
  const footer = servers.length * 30 + (unused.length > 0 ? 28 : 0) + (hasTitles ? 30 : 0);
  const around = isWide ? SIDE.top : clients * 39 + (clients > 0 ? 18 : 0) + footer;
  return rows.reduce((sum, row) => sum + each + linksHeight(view, row) + fencingHeight(view, row), around);
}

/** Prefers the wide form, which needs a cluster or a client, and nodes that fit into one row. */
function shapeOf(view: PublicView, width: number, height: number) {
  const scaleIn = (box: { width: number; height: number }) =>
    Math.max(1, Math.min(SCALE_MAX, width / box.width, height / box.height));
  const tall = arrange(view, width / scaleIn(TALL_BOX) - 2 * PADDING);
  if (width >= WIDE_FROM && width > 1.9 * height && (tall.rows[0]?.sites[0]?.site || view.clients.length > 0)) {
    const heightMin =
      tall.rows.flatMap(({ columns }) => columns).length >= LARGE.nodes ? LARGE.heightMin : WIDE_HEIGHT_MIN;
    // Without a cluster, the rails take the place of its links and fence devices.
    const rails = tall.rows[0]?.sites[0]?.site ? replicationHeight(view) : 0;
    const scale = Math.max(SCALE_MIN, Math.min(scaleIn(WIDE_BOX), height / (heightMin + rails)));
    const sides = (hasServers(view, tall) ? 2 : 1) * (SIDE.width + SIDE.gap);
    const wide = arrange(view, width / scale - sides - 4 * PADDING);
    if (wide.rows.length === 1) return { ...wide, scale, isWide: true };
  }
  return { ...tall, scale: scaleIn(TALL_BOX), isWide: false };
}

/** Fits a view into a box. `networks` overrides whether the plugs are drawn. */
export function layOut(view: PublicView, width: number, height: number, networks?: boolean): Layout {
  const shape = shapeOf(view, width, height);
  const { rows, column, scale, isWide } = shape;
  const sites = new Set(rows.flatMap((row) => row.sites.map(({ site }) => site)).filter(Boolean));
  const layout = {
    ...shape,
    hasTitles: sites.size > 1 || view.sites.some(({ tickets }) => tickets.length > 0),
    isRoomy: (sites.size > 0 || isWide) && width >= ROOMY_FROM.width && column >= ROOMY_FROM.column,
  };
  const wanted = Math.max(
    view.roles.routers.length > 0 ? ROOM_MIN : 0,
    ...[...sites].map((site) => Math.max(ROOM_MIN, heightForAll(view, site, column, layout.isRoomy)) + TIMER_HEIGHT),
  );
  const free = (height / scale - fixedHeight(view, layout)) / Math.max(1, rows.length);
  const place = isWide || layout.isRoomy ? 'cards' : 'rails';
  const count = Math.max(0, ...rows.map((row) => networksOf(view, row).length));
  const needed = 21 * (place === 'cards' ? Math.min(1, count) : count);
  const hasPlugs = networks ?? (place === 'cards' || free - needed >= Math.min(wanted, 1.3 * ROOM_MIN));
  const room = Math.min(wanted, Math.max(rows.length > 2 ? 48 : ROOM_MIN, free - (hasPlugs ? needed : 0)));
  return { ...layout, plugs: hasPlugs ? place : null, room };
}
