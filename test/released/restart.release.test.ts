import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { test } from 'vitest';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { expectRestart } from './restart';

/** The test run sets it if the files that users stored are beside the repository. */
const RELEASED = process.env.QUORATE_RELEASED ?? '';

const worlds = (RELEASED ? readdirSync(RELEASED, { recursive: true, encoding: 'utf8' }) : [])
  .filter((path) => path.endsWith('.facts.json'))
  .map((path) => path.replace('.facts.json', '.json.gz'));

test.runIf(RELEASED).each(worlds.length > 0 ? worlds : ['each stored world'])(
  'what ran in %s runs after a restart',
  (path) => expectRestart(new Simulation(parseWorld(gunzipSync(readFileSync(join(RELEASED, path))).toString()))),
);
