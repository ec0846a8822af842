import type { PublicView } from '../../../src/engine/view';
import type { Size } from '../../../src/pages/student/topology/layout/geometry';
import { type Layout, layOut } from '../../../src/pages/student/topology/layout/layout';
import { sceneOf } from '../../../src/pages/student/topology/scene/scene';

/** The topology's column at 1366×768. */
export const COLUMN = { width: 403, height: 520 };

export const roomOf = (view: PublicView, size: Size = COLUMN): Layout =>
  layOut(view, sceneOf(view, { level: 'details' }), size);

/** The guests' cables that don't lead from a port to a trunk in the drawing. */
export function undrawnCables(view: PublicView, { units, rails }: Layout) {
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');

  return guests.flatMap(({ name, nics }) => {
    const ports = units.find(({ key }) => key === name)?.ports ?? [];
    const drawn = ports.filter((port) => rails.some(({ network }) => network === port.network));

    return nics.flatMap((nic) =>
      nic.network && !nic.kind && !drawn.some((port) => port.nic === nic) ? { name, network: nic.network } : [],
    );
  });
}
