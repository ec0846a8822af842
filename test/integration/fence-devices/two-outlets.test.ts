import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { tryFencing } from '../../../src/analysis/diagnosis/fence-trial';
import { findNode } from '../../../src/analysis/facts/clusters';
import { reviewCluster } from '../../../src/analysis/review';
import { momentOf } from '../../../src/engine/class/run';
import { stageWithLab } from '../../../src/engine/replay/lab-stage';
import { replay } from '../../../src/engine/replay/replay';
import { stageOf } from '../../../src/engine/replay/stage';
import { simulations } from '../../../src/engine/simulations';
import { RELEASE } from '../../../src/kernel/release';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { readLab } from '../../../src/lab/format/read-lab';
import { keptFailure } from '../../../src/lab/grading/kept';
import { exactStartOf } from '../../../src/lab/worlds/start-of';
import { Cluster } from '../../../src/library/cluster';
import { parseWorld } from '../../../src/simulation/saved-world';
import type { World } from '../../../src/world/world';
import { engineWith } from '../../released/specimens';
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

/** Today's replay of a run of this release in which nothing was typed. */
async function preparedBy(release: string): Promise<World> {
  const stage = await stageWithLab(stageOf(engineWith(simulations), simulations), 'outlets', LAB);
  const start = { lab: 'outlets', world: 'ready', seed: 1 };

  const { player } = await replay(momentOf({ start, legs: [{ release, log: [], time: 180_000 }] }), {
    stage,
    pacing: 'recorded',
    observers: [],
  });
  return player.simulation.runtime.world;
}

function fenceZ2(world: World) {
  const { cluster, node } = findNode(world, 'z2') ?? expect.unreachable();
  return tryFencing(world, cluster, node);
}

test('a prepared cluster has both outlets off at once, and then both on again', async () => {
  const world = await preparedBy(RELEASE);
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
  const earlier = await preparedBy('1.2.0');
  const savedBy = (release: string) => parseWorld(JSON.stringify({ ...earlier, migration: undefined, release }));

  test('reports success while the node runs on', async () => {
    expect(await fenceZ2(savedBy(RELEASE))).toEqual({ is: 'failed', isFalseSuccess: true });
  });

  test('still fences in the results and saved worlds of 1.2.0', async () => {
    expect(await fenceZ2(earlier)).toMatchObject({ is: 'fenced' });
    expect(await fenceZ2(savedBy('1.2.0'))).toMatchObject({ is: 'fenced' });
  });

  test('is what continued work of 1.2.0 is compared with, and new work is not', { timeout: 120_000 }, async () => {
    const lab = readLab('outlets', LAB);
    const keeps = { subject: 'fence-z1', lab: () => lab };
    const continued = savedBy('1.2.0');

    expect(await keptFailure(keeps, continued)).toBeNull();
    expect(await keptFailure(keeps, savedBy(RELEASE))).toMatchObject({
      reason: { en: expect.stringContaining('pcmk_host_map') },
    });

    const otherAttempt = { ...continued, lab: { id: 'outlets', reached: {}, setupSeed: 2 } };
    const { run } = machinesOf(await exactStartOf(lab, otherAttempt));
    expect(await run('z1', 'pcs stonith config fence-z1')).toContain('z1:1,2');
  });

  test('is reported in such a world too', () => {
    const world = savedBy('1.2.0');

    expect(reviewCluster(world).findings.map(({ key }) => key)).toContain('fence-device-pretends:fence-z2');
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
