import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { parseWorld } from '../../src/simulation/saved-world';
import type { World } from '../../src/world/world';

/** Opens an exported world without letting any time pass. `path` begins with the release's folder. */
export const exportedWorld = (path: string): World =>
  parseWorld(gunzipSync(readFileSync(`test/released/${path}`)).toString());
