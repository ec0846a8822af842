import type { Baseline } from '../../analysis/stress/baseline';
import { areApart } from '../expressions/constraints';

/** After a restart, services may run on other nodes than before, and bar those to a service that must stay apart from them. */
export const isOccupied = ({ world, observation }: Baseline, id: string, machine: string): boolean =>
  observation.services.some(({ service, holders }) => holders.includes(machine) && areApart(world, id, service.id));
