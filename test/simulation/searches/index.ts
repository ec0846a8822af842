import { searchCommands } from './commands';
import { searchFencing } from './fencing';
import { searchHealing } from './healing';
import { searchLiveness } from './liveness';
import { searchSnapshots } from './snapshots';
import { searchStorage } from './storage';

/** Each runs one round that its seed alone determines, and throws if it finds a violation. */
export const SEARCHES = {
  fencing: searchFencing,
  healing: searchHealing,
  liveness: searchLiveness,
  storage: searchStorage,
  snapshots: searchSnapshots,
  commands: searchCommands,
} satisfies Record<string, (seed: number) => Promise<void>>;

export type SearchName = keyof typeof SEARCHES;
