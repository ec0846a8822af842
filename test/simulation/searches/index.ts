import { searchCommands } from './commands';
import { searchFencing } from './fencing';
import { searchHealing } from './healing';
import { searchSnapshots } from './snapshots';
import { searchStorage } from './storage';

/** Each runs one round that its seed alone determines, and throws if it finds a violation. */
export const SEARCHES = {
  fencing: searchFencing,
  healing: searchHealing,
  storage: searchStorage,
  snapshots: searchSnapshots,
  commands: searchCommands,
} satisfies Record<string, (seed: number) => Promise<void>>;

export type SearchName = keyof typeof SEARCHES;
