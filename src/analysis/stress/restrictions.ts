import { restrictionCauses } from '../diagnosis/placement';
import type { Baseline } from './baseline';

/** Whether the configuration keeps a service off a node: by a constraint, standby or maintenance. */
export const isRestricted = ({ world }: Baseline, service: string, machine: string): boolean =>
  restrictionCauses(world, service, machine).length > 0;
