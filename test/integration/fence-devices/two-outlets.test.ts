import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { tryFencing } from '../../../src/analysis/diagnosis/fence-trial';
import { findNode } from '../../../src/analysis/facts/clusters';
import { reviewCluster } from '../../../src/analysis/review';
import { RELEASE } from '../../../src/kernel/release';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { readLab } from '../../../src/lab/format/read-lab';
import { keptFailure } from '../../../src/lab/grading/kept';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { Cluster } from '../../../src/library/cluster';
import { parseWorld } from '../../../src/simulation/saved-world';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';
import { succeed } from './site';

const SITE = `
prepared: cluster
pdus: [{address: 10.9.0.5, outlets: {1: z1, 2: z1, 3: z2, 4: z2}}]
machines: [{name: z1, address: 10.0.0.11}, {name: z2, address: 10.0.0.12}]
`;

const LAB = {
  'lab.yaml': stringify({
    id: 'outlets',
    title: 'Outlets',
    format: 13,
    world: 'ready',
    topology: parse(SITE),
    machines: ['z1'],
    goals: [
      { id: 'name', text: 'Rename z1', checks: [{ holds: "machines.z1.hostname == 'web'", otherwise: 'Not yet' }] },
    ],
  }),
  'en.md': '# Outlets',
  'solution.sh': 'z1# hostnamectl set-hostname web',
};

async function prepared(): Promise<World> {
  const lab = readLab('outlets', LAB);
  return labWorld(lab, 1, async () => lab);
}

/** As releases before 1.3.0 prepared it. */
async function withSharedDevices(): Promise<World> {
  const { run, simulation } = machinesOf(await prepared());

  await run('z1', 'pcs stonith level clear; pcs stonith delete fence-z1_2; pcs stonith delete fence-z2_2');
  await run('z1', 'pcs stonith update fence-z1 pcmk_host_map=z1:1,2; pcs stonith update fence-z2 pcmk_host_map=z2:3,4');
  await run('host', 'sleep 30; virsh snapshot-create-as z1 kept; virsh snapshot-create-as z2 kept');
  return simulation.closed();
}

function fenceZ2(world: World) {
  const { cluster, node } = findNode(world, 'z2') ?? expect.unreachable();
  return tryFencing(world, cluster, node);
}

test('a prepared cluster has both outlets off at once, and then both on again', async () => {
  const world = await prepared();
  const { run, simulation } = machinesOf(world);
  const states: string[] = [];
  simulation.runtime.onLeave = ({ rack }) => {
    const off = rack?.pdus[0]?.outlets.flatMap(({ on }, at) => (on ? [] : at + 1)).join() ?? '';
    if (off !== states.at(-1)) states.push(off);
  };

  await run('z1', 'pcs stonith fence z2');

  expect(states).toEqual(['', '3', '3,4', '4', '']);
  expect(reviewCluster(world).findings).toEqual([]);
});

describe('one device for both outlets', async () => {
  const shared = await withSharedDevices();
  const savedBy = (release: string, more = {}) => parseWorld(JSON.stringify({ ...shared, release, ...more }));

  async function worldAfter(world: World, command: string): Promise<World> {
    const { run, simulation } = machinesOf(world);
    await run('host', command);
    return simulation.closed();
  }

  test('that a user made reports success while the node runs on, and the review says so', async () => {
    const world = savedBy(RELEASE);

    expect(await fenceZ2(world)).toEqual({ is: 'failed', isFalseSuccess: true });
    expect(reviewCluster(world).findings.map(({ key }) => key)).toContain('fence-device-pretends:fence-z2');
  });

  test.each([
    ['1.2.0', {}],
    ['1.4.0', { migration: { waivers: ['fence agents: every plug is switched'] } }],
  ])("that Quorate prepared becomes today's devices, in a world of %s", async (release, more) => {
    const world = await worldAfter(savedBy(release, more), 'sleep 30');
    const configOf = (each: World) =>
      machinesOf(each).run('z1', 'pcs stonith config; pcs stonith status | grep -c Started');

    expect(await configOf(world)).toBe(await configOf(await prepared()));
    expect(await fenceZ2(world)).toMatchObject({ is: 'fenced' });
    expect(await keptFailure({ subject: 'fence-z1', lab: () => readLab('outlets', LAB) }, world)).toBeNull();
  });

  const devicesIn = (world: World) => machinesOf(world).run('z1', 'pcs stonith config');

  test.each([
    ['cluster', true],
    ['ready # not prepared: cluster', false],
  ])('on own machines that are prepared as %s is corrected: %s', async (prepared, isCorrected) => {
    const description = SITE.replace('cluster', prepared);
    const devices = await devicesIn(savedBy('1.2.0', { ownSite: { description } }));

    expect(devices).toContain(isCorrected ? 'fence-z2_2' : 'z2:3,4');
  });

  test.each([
    ['in a cluster of another name', 'crm_attribute --name cluster-name --update mine', 'z2:3,4'],
    ['without a community', 'pcs stonith update fence-z2 community=', 'z2:3,4'],
    [
      'under another number',
      'pcs stonith delete fence-z2; pcs stonith create fence-z2_7 fence_apc_snmp ip=10.9.0.5 community=private pcmk_host_map=z2:3,4',
      'z2:3,4',
    ],
    ['unless it was only tuned', 'pcs stonith update fence-z2 power_wait=2', 'fence-z2_2'],
  ])("stays the user's mistake %s", async (_, command, expected) => {
    const { run, simulation } = machinesOf(shared);
    await run('z1', command);

    expect(await devicesIn(parseWorld(JSON.stringify({ ...simulation.closed(), release: '1.2.0' })))).toContain(
      expected,
    );
  });

  test.each([
    ['on the disks', 'virsh destroy z1; virsh destroy z2; virsh start z1; virsh start z2'],
    ['in snapshots', 'virsh snapshot-revert z1 kept; virsh snapshot-revert z2 kept'],
  ])('is corrected %s too', async (_, command) => {
    expect(await fenceZ2(await worldAfter(savedBy('1.2.0'), `${command}; sleep 180`))).toMatchObject({ is: 'fenced' });
  });

  test('fails the stress test, which names the cause', RELEASE_ONLY, async () => {
    const cluster = await Cluster.create({ site: SITE });
    await succeed(
      cluster,
      'z1',
      'pcs resource create vip IPaddr2 ip=10.0.0.50 --wait',
      'pcs stonith delete fence-z2_2',
      'pcs stonith update fence-z2 pcmk_host_map=z2:3,4',
    );

    const { verdict, text } = await cluster.stress();

    expect(verdict).toBe('failed');
    expect(text).toContain('vip is active on several nodes at once');
    expect(text).toMatch(/switches\s+only\s+the\s+first/);
  });
});
