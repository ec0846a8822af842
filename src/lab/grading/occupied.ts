import type { Baseline } from '../../analysis/stress/baseline';
import { isRestricted } from '../../analysis/stress/restrictions';
import { areApart } from '../expressions/constraints';

/**
 * After a restart, services may run on other nodes than before, and bar those to a service that must stay apart from them.
 * That is no excuse if a rule of the service's own bars the node too.
 */
export function isOccupied(baseline: Baseline, id: string, machine: string): boolean {
  const { world, observation } = baseline;
  const hasRival = observation.services.some(
    ({ service, holders }) => holders.includes(machine) && areApart(world, id, service.id),
  );
  return hasRival && !isRestricted(baseline, id, machine);
}
