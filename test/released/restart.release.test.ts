import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { expectRestart } from './restart';
import { storedWorlds } from './stored';

test.each(storedWorlds())('what ran in $name runs after a restart', async ({ name, stem }) => {
  const simulation = new Simulation(parseWorld(gunzipSync(readFileSync(`${stem}.json.gz`)).toString()));
  if (name !== '0.12.2 18-postgres') return expectRestart(simulation);

  // The agent's lock file keeps a primary that lost power from starting, as it did in 0.12.2.
  await expectRestart(simulation, ['resource db Unpromoted']);
  expect((await simulation.command('node1', 'pcs status --full')).stdout).toContain('PGSQL.lock');
});
