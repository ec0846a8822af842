import { remembered } from '../../kernel/remembered';
import type { Machine } from '../../world/machine';
import { loadConfig } from './server';

/** As `loadConfig`, for monitors, which read the same files again and again. */
export const cachedConfig = remembered(
  (machine: Machine, path: string, defines: readonly string[]) => loadConfig(machine, path, defines),
  ({ name }, path, defines) => JSON.stringify([name, path, defines]),
);
