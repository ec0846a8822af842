import { entryOf } from '../../kernel/records';
import { enablementOf } from '../../machine/enablement';
import type { Machine } from '../../world/machine';

export interface UnitFacts {
  readonly active: boolean;
  readonly enabled: boolean;
  readonly masked: boolean;
}

export function enablementFacts(machine: Machine, unit: string): Omit<UnitFacts, 'active'> {
  const enablement = enablementOf(machine, unit);
  return { enabled: enablement === 'enabled', masked: enablement.startsWith('masked') };
}

/** The state of any unit. A name without a type is a service's. One that isn't installed is neither active nor enabled. */
export function unitFacts(machine: Machine, name: string): UnitFacts {
  const unit = /\.(service|socket|target|timer|mount|path|swap)$/.test(name) ? name : `${name}.service`;
  return { active: entryOf(machine.units, unit)?.active === 'active', ...enablementFacts(machine, unit) };
}

/** Whether firewalld is off, or will be after a reboot. */
export function lacksFirewall(machine: Machine): boolean {
  const { active, enabled } = unitFacts(machine, 'firewalld');
  return !enabled || (machine.power === 'running' && !active);
}
