import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { ShotView } from '../../../views/mechanism-view';
import type { RefusalView } from '../../../views/refusal-view';
import type { FenceController, FencePath } from '../../../views/site-view';

const shortName = (host: string) => host.replace(/\..*/, '');

const pathsTo = ({ sites }: PublicView, machine: string): FencePath[] =>
  sites.flatMap(({ fencing }) => (fencing && fencing !== 'off' && entryOf(fencing, machine)) || []);

/** Everything that the fence devices ask to switch power. */
export function controllersOf(view: PublicView): FenceController[] {
  const paths = Object.keys(view.machines).flatMap((machine) => pathsTo(view, machine));
  const controllers = paths.flatMap(({ via }) => via ?? []);

  return [...new Map(controllers.map((each) => [each.name, each])).values()];
}

/** The name of a site's only PDU, if a fence device uses it. */
export const controllingPdu = (view: PublicView): string | undefined =>
  controllersOf(view).find(({ kind }) => kind === 'pdu')?.name;

/** Until a fencing has chosen its device, this is known only if all the devices agree. */
export function controllerOfShot(view: PublicView, { target, device }: ShotView): FenceController | undefined {
  const paths = pathsTo(view, target).filter((path) => device?.split(', ').includes(path.device) ?? true);
  const via = paths[0]?.via;

  return paths.every((path) => path.via?.name === via?.name) ? via : undefined;
}

/** Where a fencing that hasn't succeeded was stopped. An agent may go on trying long after that. */
export function stopOfShot({ refusals, machines }: PublicView, shot: ShotView): RefusalView['stop'] | undefined {
  if (shot.state === 'done' || shot.hit !== null) return undefined;

  const node = shortName(entryOf(machines, shot.target)?.hostname ?? shot.target);
  return refusals.find(
    ({ attempt, from, target }) => attempt === 'fencing' && from === shot.by && shortName(target) === node,
  )?.stop;
}
