import type { PublicView } from '../../../../engine/view';
import type { Link } from '../links';
import type { Section } from '../scene/equipment';
import type { Scene } from '../scene/scene';
import { isSite, linkBetweenSites } from '../site-links';
import type { Point } from './geometry';
import { groundOf } from './grounds';
import { type Layout, unitsIn } from './layout';
import { arcRoute } from './routes';
import { siteLinkRoute } from './site-routes';

const CUT_REACH = 0.6;

function routeOf(layout: Layout, scene: Scene, a: Section, b: Section): Point[] {
  if (scene.siteMap) {
    const from = groundOf(layout, scene, a);
    const to = groundOf(layout, scene, b);
    return from && to && scene.siteMap.sites.includes(a) ? siteLinkRoute(layout, from, to) : [];
  }

  const last = unitsIn(layout, a).at(-1);
  const [first] = unitsIn(layout, b);
  return last && first ? arcRoute(layout, last, first, CUT_REACH) : [];
}

/** The connection between each two sites, with its way through the drawing. */
export function siteArcsOf(view: PublicView, scene: Scene, layout: Layout): (Link & { route: Point[] })[] {
  const sites = scene.sections.filter(isSite);

  return sites.flatMap((a, at) =>
    sites.slice(at + 1).flatMap((b) => {
      const route = routeOf(layout, scene, a, b);
      return route.length > 0 ? { ...linkBetweenSites(view, a, b), route } : [];
    }),
  );
}
