import type { PacemakerMachine } from '../../pacemaker/peers';
import type { FencerState } from '../../world/fencing';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { mapList, mapRecord, withFields } from './systems';

/** Changes every fencer's state: in machines, their snapshots and their saved states. */
export function mapFencers(world: World, change: (fencer: FencerState, owner: PacemakerMachine) => FencerState): World {
  const inState = <S extends Pick<Machine, 'pacemaker'>>(state: S, machine: Machine): S => {
    const { pacemaker } = state;
    if (!pacemaker?.fencer) return state;

    const fencer = change(pacemaker.fencer, { ...machine, ...state, pacemaker } as PacemakerMachine);
    return fencer === pacemaker.fencer ? state : { ...state, pacemaker: { ...pacemaker, fencer } };
  };
  const inMachine = (machine: Machine): Machine =>
    withFields(inState(machine, machine), {
      saved: machine.saved && inState(machine.saved, machine),
      snapshots: mapList(machine.snapshots, (each) => withFields(each, { state: inState(each.state, machine) })),
    });
  return withFields(world, { machines: mapRecord(world.machines, inMachine) });
}
