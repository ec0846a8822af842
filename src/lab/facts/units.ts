import { enablementOf } from '../../machine/enablement';
import type { Machine } from '../../world/machine';

/** The state of any unit. A name without a type is a service's. One that isn't installed is neither active nor enabled. */
export function unitFacts(machine: Machine, name: string): { active: boolean; enabled: boolean } {
  const unit = /\.(service|socket|target|timer|mount|path|swap)$/.test(name) ? name : `${name}.service`;
  return { active: machine.units[unit]?.active === 'active', enabled: enablementOf(machine, unit) === 'enabled' };
}
