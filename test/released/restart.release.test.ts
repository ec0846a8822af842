import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { test } from 'vitest';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { expectRestart } from './restart';
import { storedWorlds } from './stored';

test.each(storedWorlds())('what ran in $name runs after a restart', ({ stem }) =>
  expectRestart(new Simulation(parseWorld(gunzipSync(readFileSync(`${stem}.json.gz`)).toString()))),
);
