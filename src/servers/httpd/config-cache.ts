import { remembered } from '../../kernel/remembered';
import { loadConfig } from './server';

/** As `loadConfig`, for monitors, which read the same files again and again. */
export const cachedConfig = remembered(loadConfig, ({ name }, path, defines) => JSON.stringify([name, path, defines]));
