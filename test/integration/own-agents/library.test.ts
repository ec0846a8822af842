import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

const REAL_NAMES = readFileSync(new URL('real-library-names.txt', import.meta.url), 'utf8').split('\n');

const start = await startWorld('ready', 1);

async function run(script: string) {
  return Simulation.ofFork(start).command('node1', `export OCF_ROOT=/usr/lib/ocf; ${script}`);
}

test('the library defines no variable or function that the real one lacks', async () => {
  const { stdout } = await run(
    `names() { compgen -v; declare -F | cut -d' ' -f3; }; before=; before=$(names)
    . $OCF_ROOT/lib/heartbeat/ocf-shellfuncs; names | grep -vxF "$before"`,
  );
  const names = stdout.trim().split('\n');

  expect(names).toEqual(expect.arrayContaining(['OCF_RUNNING_MASTER', 'ocf_log']));
  expect(names.filter((name) => !REAL_NAMES.includes(name))).toEqual([]);
});

test.each([
  ['heartbeat', 'master'],
  ['pacemaker', 'Promoted'],
])("an edited copy of %s's Stateful reports that it is promoted", async (provider, role) => {
  const { status } = await run(
    `(cat $OCF_ROOT/resource.d/${provider}/Stateful; echo '# mine') > agent; echo ${role} > state
    OCF_RESKEY_state=state sh agent monitor`,
  );

  expect(status).toBe(8);
});
