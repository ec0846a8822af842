import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { LabProgress } from '../../src/engine/persistence/lab-progress';
import { memoryStore } from '../../src/engine/persistence/stores';
import { serializeWorld } from '../../src/engine/persistence/world-size';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { fromFormat2 } from '../../src/simulation/migration/format-2';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { expectRestart } from './restart';
import { pathOf } from './specimens';

const stored = (name: string) => gunzipSync(readFileSync(pathOf(`worlds/${name}.json.gz`))).toString();
const CLUSTER = stored('3-cluster');
const open = (text: string) => new Simulation(parseWorld(text));
const savedBy = (release: string, simulation: Simulation) => JSON.stringify({ ...simulation.closed(), release });
const succeeds = async (simulation: Simulation, command: string, machine = 'node2') =>
  (await simulation.command(machine, command)).status === 0;

test('what ran in a world of the first release runs after all nodes restart', () => expectRestart(open(CLUSTER)));

test('so does WordPress on shared storage', RELEASE_ONLY, () => expectRestart(open(stored('9-wordpress'))));

test('a first-release world that 0.8.1 saved again is migrated, with its snapshots, and as a lab that wasn’t open', async () => {
  const unmigrated = new Simulation(fromFormat2(JSON.parse(CLUSTER)));
  expect(await succeeds(unmigrated, 'corosync -t')).toBe(false);
  await unmigrated.command('host', 'virsh snapshot-create-as node2 kept');
  const simulation = open(savedBy('0.8.1', unmigrated));
  expect(await succeeds(simulation, 'virsh snapshot-revert node2 kept', 'host')).toBe(true);
  expect(await succeeds(simulation, 'corosync -t')).toBe(true);

  const store = memoryStore();
  await store.write({ 'lab/old': { world: unmigrated.closed(), undo: [], exam: null } });
  const state = await new LabProgress(store, () => true).find('old');
  expect(await succeeds(new Simulation(state!.world), 'corosync -t')).toBe(true);
});

const setTotem = (line: string) => `sed -i 's/^totem {/&\\n${line}/' /etc/corosync/corosync.conf`;

test.each([
  ['rm -r /var/log/corosync', 'corosync -t'],
  ['echo short > /etc/corosync/authkey', 'corosync -t'],
  [setTotem('knet_compression_model: gzip'), 'corosync -t'],
  ['echo Nonsense yes >> /etc/ssh/sshd_config', 'systemctl restart sshd && systemctl is-active sshd'],
])("the user's own `%s` fails, although 0.4.0 overlooked it", async (change, check) => {
  const simulation = open(CLUSTER);
  expect(await succeeds(simulation, check)).toBe(true);

  expect(await succeeds(simulation, change)).toBe(true);
  expect(await succeeds(open(savedBy('0.4.0', simulation)), check)).toBe(false);
});

test('keyfiles that 0.4.0 saved readable are protected, but not those that are made so today', async () => {
  const check = 'nmcli con reload; ! journalctl | grep insecure';
  const simulation = open(CLUSTER);
  await succeeds(simulation, 'chmod 644 /etc/NetworkManager/system-connections/*');

  expect(await succeeds(open(serializeWorld(simulation.closed())), check)).toBe(false);
  expect(await succeeds(open(savedBy('0.4.0', simulation)), check)).toBe(true);
});
