import type { World } from '../../../../../world/world';
import { ALLOWED, isIntegerOrInfinity, isPacemakerBoolean, isPercentage, isTime } from '../../validate';
import { PROPERTIES, type Property } from './property-list';

export interface PropertyProfile {
  readonly load: (world: World) => Promise<readonly Property[]>;
  /** Set by the cluster itself: shown, never set. */
  readonly readOnly: readonly string[];
  /** For each type that pcs checks: the test of a value, and the words for what passes it. */
  readonly types: Readonly<Record<string, readonly [fits: (value: string) => boolean, allowed: string]>>;
}

export const properties: PropertyProfile = {
  load: async () => PROPERTIES,
  readOnly: ['cluster-infrastructure', 'cluster-name', 'dc-version', 'have-watchdog'],
  types: {
    integer: [isIntegerOrInfinity, ALLOWED.score],
    time: [isTime, ALLOWED.time],
    boolean: [isPacemakerBoolean, ALLOWED.boolean],
    percentage: [isPercentage, ALLOWED.percentage],
  },
};
