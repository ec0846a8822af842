import type { PublicView } from '../../../src/engine/view';
import type { Size } from '../../../src/pages/student/topology/layout/geometry';
import { type Layout, layOut } from '../../../src/pages/student/topology/layout/layout';

/** The topology's column at 1366×768. */
export const COLUMN = { width: 403, height: 520 };

export const roomOf = (view: PublicView, size: Size = COLUMN): Layout =>
  layOut(view, size, { clients: Math.min(2, view.clients.length), floorLines: 1, networks: 'all' });

/** The guests' cables that don't lead from a port to a switch in the drawing. */
export function undrawnCables(view: PublicView, { units, switches }: Layout) {
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');

  return guests.flatMap(({ name, nics }) => {
    const ports = units.find(({ key }) => key === name)?.ports ?? [];
    const drawn = ports.filter((port) => switches.some(({ network }) => network === port.network));

    return nics.flatMap((nic) =>
      nic.network && !nic.kind && !drawn.some((port) => port.nic === nic) ? { name, network: nic.network } : [],
    );
  });
}
