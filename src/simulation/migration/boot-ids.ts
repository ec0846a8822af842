import { idFrom } from '../../machine/ids';
import type { MachineState } from '../../world/machine';
import type { World } from '../../world/world';
import { mapStates } from './systems';

/** Releases before 0.6.0 kept only the present boot's id. The others get the ids that later releases showed for them. */
export const addBootIds = (world: World): World => mapStates(world, withBootIds);

function withBootIds(state: MachineState): MachineState {
  const earlier = Array.from({ length: Math.max(0, state.boot - 1) }, (_, at) => at + 1);
  const missing = earlier.filter((boot) => state.earlierBootIds?.[boot] === undefined);
  if (missing.length === 0) return state;

  const derived = Object.fromEntries(missing.map((boot) => [boot, idFrom(`${boot}:${state.machineId}`)]));
  return { ...state, earlierBootIds: { ...derived, ...state.earlierBootIds } };
}
