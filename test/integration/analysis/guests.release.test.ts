/** The judge, the stress test, the diagnosis and the topology know guests. */
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/analysis/diagnosis';
import { observe } from '../../../src/analysis/judge/observe';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import type { StressFault } from '../../../src/analysis/stress/scenarios';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { serviceMessages } from '../../../src/pages/student/topology/services/messages';
import { roleGroupsOf } from '../../../src/pages/student/topology/services/role-groups';
import type { World } from '../../../src/world/world';
import { playScene } from '../scenes';

const XML = '/etc/pacemaker/shop.xml';
const MOVE: StressFault = { kind: 'move', service: 'shop', machine: 'node2' };
const POWER_OFF: StressFault = { kind: 'power-off', machine: 'node1' };

async function after(command: string): Promise<World> {
  const [world] = await playScene({ cluster: 'after-guest', setup: [['node1', command]], faults: [], seconds: 0 });
  return world as World;
}

const stress = async (world: World, fault: StressFault) =>
  runScenario(await baselineOf(world), { id: fault.kind, faults: [fault] });

const railOf = (world: World) => roleGroupsOf(sceneViewOf(world), serviceMessages.en).map(({ text }) => text);

test('a move costs the client less than a second, and a failure costs it a boot', async () => {
  const world = await after('true');
  expect(railOf(world)).toEqual(['runs on node1']);

  const moved = await stress(world, MOVE);
  expect(moved.verdict).toBe('passed');
  expect(moved.outages.filter(({ ms }) => ms >= 1000)).toEqual([]);

  const killed = await stress(world, { kind: 'kill', resource: 'shop' });
  expect(killed.verdict).toBe('passed');
  expect(killed.outages[0]?.ms).toBeGreaterThan(8000);
});

test('a node that reboots hands its guest over before libvirt stops', async () => {
  const { findings, fenced } = await stress(await after('true'), { kind: 'reboot', machine: 'node1' });
  expect([findings, fenced]).toEqual([[], []]);
});

test.each([
  ['ssh node2 firewall-cmd --remove-port=49152-49215/tcp', 'port-closed'],
  ['rm -f ~/.ssh/id_*', 'migration-login'],
  ['pcs resource update shop migration_transport=; sleep 30', 'migration-refused'],
])('after %s, the stress test suspects %s', async (command, cause) => {
  const { findings } = await stress(await after(command), MOVE);
  expect(findings.map(({ kind }) => kind)).toEqual(['cannot-migrate']);
  expect(findings[0]?.causes.map(({ kind }) => kind)).toContain(cause);
});

test('a node with a disk of its own loses the writes', async () => {
  const image = '/var/lib/libvirt/images/shop.qcow2';
  const edit = `s,block,file,; s,source dev=./dev/sdb.,source file="${image}",; s,raw,qcow2,`;
  const world = await after(
    `ssh node2 qemu-img convert -O qcow2 /dev/sdb ${image} && sed '${edit}' ${XML} | ssh node2 tee ${XML}`,
  );
  const { findings } = await stress(world, POWER_OFF);
  expect(findings.map(({ kind }) => kind)).toEqual(['lost-writes']);
});

test('a paused guest is down, although its resource is started', async () => {
  const world = await after('virsh suspend shop');
  expect(observe(world).services).toMatchObject([{ holders: ['node1'], problem: { kind: 'guest', state: 'paused' } }]);
  expect(await diagnose(world, { kind: 'cluster' })).toMatchObject([{ fix: { text: 'virsh resume shop' } }]);
});

test("a copy that the cluster doesn't know is a danger too", async () => {
  const world = await after(`ssh node2 virsh create ${XML}`);
  expect(world.watch?.standing).toMatchObject([{ kind: 'active-twice', what: 'shop', machines: ['node1', 'node2'] }]);
  expect(railOf(world)).toEqual(['runs on more than one node']);
});
