import { CONSTRAINT_MECHANISMS } from './constraints';
import { FENCING_MECHANISMS } from './fencing';
import { MACHINE_MECHANISMS } from './machines';
import type { Mechanism } from './mechanism';
import { OPTION_MECHANISMS } from './options';

/** The values of a rule's `when`. If several hold, the earliest explains the mistake. */
export const MECHANISMS: ReadonlyMap<string, Mechanism> = new Map(
  Object.entries({ ...OPTION_MECHANISMS, ...CONSTRAINT_MECHANISMS, ...FENCING_MECHANISMS, ...MACHINE_MECHANISMS }),
);
