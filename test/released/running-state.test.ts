// Each test gives a running cluster the state that an earlier release kept, and reads the world as that release's.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { RELEASE } from '../../src/kernel/release';
import { startWorld } from '../../src/lab/worlds/worlds';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { parseWorld } from '../../src/simulation/saved-world';
import type { World } from '../../src/world/world';
import { INSTALL, machinesOf } from '../integration/machines';

const EXPORT = 'exportfs directory=/srv clientspec=192.168.90.0/24 fsid=1';

async function pairAfter(...commands: string[]): Promise<World> {
  const { onBoth, simulation } = machinesOf(await startWorld('after-practice-pair', 1));
  for (const command of commands) await onBoth(command);
  return simulation.closed();
}

const create = (resource: string) => `pcs resource config old || pcs resource create old ${resource}; sleep 20`;

test.each([
  ['Stateful', '0.1.0', [create('ocf:pacemaker:Stateful promotable'), "sed -i 's/.*/\\L&/' /run/Stateful-old.state"]],
  ['ping', '1.2.0', [create('ocf:pacemaker:ping host_list=node1 clone'), 'mv /run/ping-pingd /run/ping-old']],
  [
    'exportfs',
    '1.3.0',
    [
      `${INSTALL} nfs-utils; systemctl start nfs-server`,
      create(`${EXPORT} clone`),
      'rm /run/resource-agents/exportfs-old*',
    ],
  ],
])('%s finds the resource that it started in %s', { timeout: 120_000 }, async (_, release, commands) => {
  const world = await pairAfter(...commands);
  const failures = (savedBy: string) =>
    machinesOf(migrateWorld(world, savedBy)).run('node1', 'sleep 70; pcs resource failcount show old');

  expect(await failures(release)).toContain('No failcounts');
  expect(await failures(RELEASE)).not.toContain('No failcounts');
});

test('an sshd that 0.7.0 started obeys the files as they were, until it is restarted', async () => {
  const world = structuredClone(await pairAfter('echo DenyUsers root > /etc/ssh/sshd_config.d/deny.conf'));
  delete world.machines.node2?.units['sshd.service']?.settings;
  const { run, attempt } = machinesOf(migrateWorld(world, '0.7.0'));
  const logsIn = async () =>
    (await attempt('node1', 'sshpass -p centos ssh -o StrictHostKeyChecking=no node2 true')).status === 0;

  await run('node1', `${INSTALL} sshpass`);
  await run('node2', 'rm /etc/ssh/sshd_config.d/deny.conf');
  expect(await logsIn()).toBe(false);

  await run('node2', 'systemctl restart sshd');
  expect(await logsIn()).toBe(true);
});

test('a corosync that knows no tie-breakers gets those of its node list', async () => {
  const world = JSON.parse(JSON.stringify(await pairAfter()));
  delete world.machines.node1.corosync.quorum.ends;

  expect(migrateWorld(world, '0.1.0').machines.node1?.corosync?.quorum.ends).toEqual({ lowest: 1, highest: 2 });
});

test("sbd's own watchdog event still resets the machine", async () => {
  const world = await pairAfter();
  const event = { time: world.now, sequence: 0, type: 'sbd.expired', payload: { machine: 'node2' } };
  const queue = [{ ...event, key: null, machine: 'node2', cause: null }, ...world.queue];
  const { wait, simulation } = machinesOf(migrateWorld({ ...world, queue }, '0.2.0'));

  await wait(1);
  expect(simulation.world.machines.node2?.power).toBe('booting');
});

test("the blocks that two writers took in 1.3.0 count for the disk's first allocation group", () => {
  const counts = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, blocks]) => blocks);
  const stored = gunzipSync(readFileSync('test/released/1.3.0/torn-orders.json.gz')).toString();
  const taken = counts(JSON.stringify(parseWorld(stored)), /"taken":\[\{"blocks":(\d+)/g);

  expect(taken).not.toEqual([]);
  expect(taken).toEqual(counts(stored, /"allocated":(\d+)/g));
});
