import type { PublicView } from '../../../../engine/view';
import { isPulled, type Link, linkBetween, ringsOf } from '../links';
import type { Scene } from '../scene/scene';
import type { Unit } from './arrangement';
import { lengthOf, type Point } from './geometry';
import type { Layout } from './layout';
import { arcRoute, gapRoute } from './routes';
import { siteArcsOf } from './site-arcs';

/** In the details, up to this many nodes have all their links drawn. Beyond it, neighbours only. */
export const FULL_MESH_MAX = 4;
/** More cut links than this are a tangle, and the machines name them instead. */
const CUTS_MAX = 6;
const GAP_MIN = 20;
const CUT_REACH = 0.7;

export interface LinkArc extends Link {
  readonly route: readonly Point[];
  /** One of several between the same nodes, which is told from them by its network. */
  readonly isNamed: boolean;
}

const cutPairsOf = ({ networks }: Scene) => new Set([...networks.values()].flatMap(({ pairs }) => pairs.map(String)));

export const hasTooManyCuts = (scene: Scene): boolean => cutPairsOf(scene).size > CUTS_MAX;

function peersOf({ units }: Layout, scene: Scene, { site }: Unit): Unit[] {
  if (site) return units.filter((each) => each.site === site && !each.remote);
  return units.length === 2 && !scene.hasLabels ? units.filter(({ kind }) => kind === 'node') : [];
}

function shareBesideVotes({ isDetailed, hasVotes }: Scene): number {
  if (isDetailed) return 0.92;
  return hasVotes ? 0.6 : 0.5;
}

function routeOf(layout: Layout, first: Unit, second: Unit, share: number): Point[] {
  const span = layout.units.indexOf(second) - layout.units.indexOf(first);
  const straight = gapRoute(layout, first, second, share);
  if (span === 1 && lengthOf(straight) >= GAP_MIN) return straight;
  return arcRoute(layout, first, second, Math.min(1, (layout.isRow ? 0.3 : 0.1) + 0.3 * span));
}

function arcsBetween(
  view: PublicView,
  scene: Scene,
  layout: Layout,
  first: Unit,
  second: Unit,
  isPair: boolean,
): LinkArc[] {
  const { machine: a } = first;
  const { machine: b } = second;
  if (!a || !b) return [];

  const rings = ringsOf(view, first.site);
  const isNamed = isPair && rings.length > 1 && lengthOf(gapRoute(layout, first, second, 0)) >= GAP_MIN;
  const networks = isNamed ? rings : [undefined];
  return networks.map((network, at) => {
    const link = linkBetween(view, a, b, network);
    // A sound cable is no link while corosync is down at one end.
    const isSilent = link.state === 'up' && first.site && !(a.cluster && b.cluster);
    const share = layout.isRow || isNamed ? (at + 0.5) / networks.length : shareBesideVotes(scene);
    const route =
      isPair || scene.isDetailed || scene.hasStacks || scene.siteMap
        ? routeOf(layout, first, second, share)
        : arcRoute(layout, first, second, CUT_REACH);
    // Where no cables are drawn, the link shows that one is pulled.
    const isCut = (scene.focus || scene.siteMap) && isPulled(link, a, b);
    const state = isSilent ? 'idle' : link.state;
    return { ...link, state: isCut ? 'cut' : state, route, isNamed };
  });
}

/** The link of a pair, the given cuts, and in the details or within a site corosync's mesh. */
function machineArcsOf(view: PublicView, scene: Scene, layout: Layout, cuts: ReadonlySet<string>): LinkArc[] {
  return layout.units.flatMap((first, at) => {
    const peers = peersOf(layout, scene, first);
    return layout.units.slice(at + 1).flatMap((second, between) => {
      const arePeers = peers.includes(first) && peers.includes(second);
      const isPair = arePeers && peers.length === 2;
      const isInMesh = arePeers && scene.isDetailed && (peers.length <= FULL_MESH_MAX || between === 0);
      const isDrawn = isPair || isInMesh || cuts.has(String([first.key, second.key]));
      if (isDrawn) return arcsBetween(view, scene, layout, first, second, isPair);

      const inSite = arePeers && scene.siteMap ? arcsBetween(view, scene, layout, first, second, false) : [];
      return inSite.filter(({ state }) => between === 0 || state === 'cut');
    });
  });
}

/** The links that are drawn. A cut is among them unless a broken cable shows it, and one between sites is one gap. */
export function linkArcsOf(view: PublicView, scene: Scene, layout: Layout): LinkArc[] {
  if (!scene.hasLinks) return [];

  const cuts = cutPairsOf(scene);
  const pairsOf = ({ parts = [] }: Link) => parts.map(({ from, to }) => String([from, to]));
  // Without booth, sites say nothing to each other.
  const isInUse = scene.siteMap && view.mechanism.voting?.booth;
  const siteArcs = (scene.hasTitles ? siteArcsOf(view, scene, layout) : []).filter((arc) =>
    scene.siteMap
      ? isInUse || arc.state === 'cut' || arc.state === 'poor'
      : arc.state === 'cut' && pairsOf(arc).some((pair) => cuts.has(pair)),
  );
  for (const pair of siteArcs.flatMap(pairsOf)) cuts.delete(pair);

  return [
    ...machineArcsOf(view, scene, layout, cuts.size > CUTS_MAX ? new Set() : cuts),
    ...siteArcs.map((arc) => ({ ...arc, isNamed: false })),
  ];
}
