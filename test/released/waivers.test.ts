// Up to 1.4.0, waivers kept earlier behaviour in a world. Such worlds run on today's simulator like any other.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { momentOf, runSchema } from '../../src/engine/class/run';
import { leaveLab } from '../../src/engine/clusters/switching';
import { branchesOf } from '../../src/engine/replay/input-log';
import { openRun, shareRun } from '../../src/engine/replay/shared-run';
import { Cluster } from '../../src/library/cluster';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { quorate, temporaryFile } from '../cases/quorate';
import { exportedWorld } from './exported-world';
import { engineStorageOf } from './stored';
import { Visit } from './visit';

const LIBRARY = 'test/released/1.2.0/library.json.gz';
const AGENT = 'fence_apc_snmp --ip 10.99.0.21 --community rack';
const AFTER_BOTH_OFF = `${AGENT} --plug 1,3 --action off > /dev/null; for plug in 1 3; do ${AGENT} --plug $plug --action status; done`;
const ONE_PLUG_OFF = 'Status: OFF\nStatus: ON\n';

test.each([LIBRARY, 'test/released/1.3.0/every-plug.json.gz'])(
  'fence_apc_snmp switches one plug in %s',
  async (file) => {
    const cluster = await Cluster.create({ saved: readFileSync(file) });

    expect((await cluster.run('deb2', AFTER_BOTH_OFF)).stdout).toBe(ONE_PLUG_OFF);
  },
);

test('quorate run needs no flag for that, and prints no notice', async () => {
  const script = temporaryFile('plugs.sh', `deb2# ${AFTER_BOTH_OFF}`);
  const { stdout, stderr } = await quorate('run', '--world', LIBRARY, script);

  expect([JSON.parse(stdout).stdout, stderr]).toEqual([ONE_PLUG_OFF, '']);
});

test('a lab that was begun in 1.2.0 and continued in 1.3.0 opens without its waivers', async () => {
  const stored = engineStorageOf('1.3.0', 'continued.storage.json.br');
  const { engine } = await Visit.open(stored);

  expect(JSON.parse(stored.current).migration.waivers).toHaveLength(5);
  expect(engine.world.lab?.id).toBe('torn-disk');
  expect(engine.world).not.toHaveProperty('migration');
});

test('a sandbox whose log has the switch to the behaviour of 1.4.0 opens, and can be shared', async () => {
  const stored = engineStorageOf('1.4.0', 'learner.storage.json.br');
  expect(JSON.stringify(stored)).toContain('current-behaviour');

  const { engine } = await Visit.open(stored);
  await leaveLab(engine);
  const machines = Object.keys(engine.world.machines);
  const { run } = await shareRun(engine);

  expect(await openRun(engine, run, engine.options.factory)).toMatchObject({ error: null });
  expect(Object.keys(engine.world.machines)).toEqual(machines);
  expect(engine.world).not.toHaveProperty('migration');
}, 60_000);

test('the switch in a stored run keeps its form, and is read as an entry with its time and cues', () => {
  const log = [
    [5, { kind: 'current-behaviour' }],
    [7, 'a'],
  ];
  const cues = [[0, 'sleep', 3]];
  const stored = { start: { lab: null, world: 'ready', seed: 1 }, legs: [{ log, cues: { 0: cues }, time: 12 }] };
  const run = runSchema.parse(stored);
  const [{ entries }] = branchesOf(momentOf(run));

  expect(run).toEqual(stored);
  expect(entries).toMatchObject([
    { time: 5, cues, deed: { kind: 'withhold' } },
    { time: 12, deed: { data: 'a' } },
  ]);
});

test('a cluster that was saved outside a lab enforces labels, and work in a lab keeps its start', () => {
  const { lab, ...sandbox } = exportedWorld('0.4.0/worlds/13-upload.json.gz');

  expect(migrateWorld(sandbox, '0.4.0').enforcesLabels).toBe(true);
  expect(migrateWorld({ ...sandbox, lab }, '0.4.0').enforcesLabels).toBeUndefined();
});
