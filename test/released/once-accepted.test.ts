import { describe, expect, test } from 'vitest';
import { keptBehaviours } from '../../src/simulation/migration/kept-behaviours';
import type { World } from '../../src/world/world';
import { machinesOf } from '../integration/machines';
import { exportedWorld } from './exported-world';

const STATUS = 'crm_resource --cleanup; sleep 150; crm_mon -1';
const RESTART = 'systemctl restart pacemaker';

/** The status after both nodes have restarted their resources. */
async function statusAfterRestart(world: World): Promise<string> {
  const { run } = machinesOf(world);

  await run('node2', RESTART);
  await run('node1', RESTART);
  return run('node1', `sleep 30; ${STATUS}`);
}

describe.each([
  ['doubled-net', 'website'],
  ['debian-cure', 'vip'],
])('the cluster %s of 1.3.0', (name, resource) => {
  const open = () => exportedWorld(`1.3.0/${name}.json.gz`);
  const started = new RegExp(`${resource}\\s.*Started`);

  const without = (waiver: RegExp): World => {
    const world = open();
    const waivers = world.migration?.waivers.filter((each) => !waiver.test(each)) ?? [];
    return { ...world, migration: { waivers } };
  };

  test('says what it keeps', () => {
    expect(keptBehaviours(open()).map((row) => row.name)).toEqual(['loose-drbd-files', 'lenient-addresses']);
  });

  test('starts all its resources again', async () => {
    const status = await statusAfterRestart(open());

    expect(status).toMatch(started);
    expect(status).toContain('Promoted: [');
    expect(status).not.toContain('Failed');
  });

  test("would lose its mirror with today's drbdadm", async () => {
    expect(await statusAfterRestart(without(/^drbdadm/))).not.toMatch(/\* Promoted: \[/);
  });

  test(`would lose ${resource} with today's agents`, async () => {
    expect(await statusAfterRestart(without(/any address/))).not.toMatch(started);
  });
});
