/** What the actions of a schedule do to a world. */
import { injectionsOf } from '../analysis/stress/injections';
import type { Fault } from '../faults/fault';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';
import type { Action } from './schedule';

export const injectionsOfAction = (action: Action): Fault[] =>
  action.kind === 'repair' ? injectionsOf(action.of).flatMap(inverseOf) : injectionsOf(action);

function inverseOf(fault: Fault): Fault[] {
  if (fault.kind === 'link') return [{ ...fault, cut: false }];
  if (fault.kind === 'fence') return [{ ...fault, state: 'works' }];
  if (fault.kind === 'power' && fault.action === 'off') return [{ ...fault, action: 'on' }];
  return fault.kind === 'power' && fault.action === 'freeze' ? [{ ...fault, action: 'thaw' }] : [];
}

/** False if it would change nothing, as when a machine that is off is to be reset. */
export function isPossible(world: World, fault: Fault): boolean {
  if (fault.kind !== 'power' && fault.kind !== 'process') return true;
  const power = entryOf(world.machines, fault.machine)?.power;
  if (fault.action === 'on') return power === 'off';
  if (fault.action === 'thaw') return power === 'paused';
  return ['off', 'reset', 'pause'].includes(fault.action) ? power !== 'off' : power === 'running';
}
