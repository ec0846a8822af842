import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import type { MechanismView } from './mechanism-view';
import { ringsOf } from './rings';
import { shotsOf } from './shots';
import { stepsOf } from './steps';
import { unnoticedOf } from './unnoticed';
import { votingOf } from './voting';
import { waitsOf } from './waits';

/** Reads the cluster's moving parts from the daemons' state and the event queue. */
export function mechanismOf(world: World, machines: Readonly<Record<string, MachineView>>): MechanismView {
  const { shots, waits } = shotsOf(world, machines);
  const unnoticed = unnoticedOf(world);
  return {
    unnoticed,
    rings: ringsOf(world, machines),
    waits: [...waits, ...waitsOf(world, unnoticed)],
    shots,
    voting: votingOf(world, machines),
    steps: Object.values(world.machines).flatMap(({ pacemaker }) =>
      pacemaker?.controller.transition ? stepsOf(world, pacemaker.controller.transition) : [],
    ),
  };
}
