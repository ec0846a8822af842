// 1.3.0's hint and cure wrote DRBD files that drbdadm refuses. The status URL and the IPaddr without `nic` are the users' own.
import { describe, expect, test } from 'vitest';
import { migrateStored } from '../../src/engine/persistence/migrate-stored';
import { RELEASE } from '../../src/kernel/release';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { parseWorld } from '../../src/simulation/saved-world';
import type { World } from '../../src/world/world';
import { clustersFile, readLines, type SavedCluster } from '../../tools/evidence/files';
import { machinesOf } from '../integration/machines';
import { exportedWorld } from './exported-world';
import { savedMoment } from './moments';

const STATUS = 'crm_resource --cleanup; sleep 150; crm_mon -1';
const RESTART = 'systemctl restart pacemaker';

describe.each([
  ['doubled-net of 1.3.0', () => exportedWorld('1.3.0/doubled-net.json.gz'), 'website', 'dnf -qy install wget'],
  [
    'debian-cure of 1.3.0',
    () => exportedWorld('1.3.0/debian-cure.json.gz'),
    'vip',
    'crm_resource -r vip -p nic -v eth1',
  ],
  ['debian-cure, saved again by 1.4.0,', () => savedMoment('waivers'), 'vip', 'crm_resource -r vip -p nic -v eth1'],
])('the cluster %s', (_, open, resource, repair) => {
  const started = new RegExp(`${resource}\\s.*Started`);

  test(`keeps its mirror and its fencing policy, and has ${resource} again once its user repairs that`, async () => {
    const { run, onBoth } = machinesOf(open());
    await run('node2', RESTART);
    await run('node1', RESTART);

    const status = await run('node1', `sleep 30; ${STATUS}`);
    expect(status).toMatch(/\* Promoted: \[/);
    expect(status).not.toMatch(started);
    expect(await run('node1', 'drbdadm dump')).toMatch(/fencing\s+resource-/);

    await onBoth(repair);
    expect(await run('node1', STATUS)).toMatch(started);
  });
});

describe("a resource's file", () => {
  const FILE = '/etc/drbd.d/r0.res';
  const HANDLERS =
    'handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }';
  const hint = (policy: string) => `/^resource/a\\  net { fencing ${policy}; }\\n  ${HANDLERS}`;
  const HINT = hint('resource-only');
  const OWN_NET = '/^resource/a net {\\n  timeout 50; # net { }\\n}';

  /** The Sandbox's mirror after these edits. */
  async function edited(...edits: string[]): Promise<World> {
    const saved = readLines<SavedCluster>(clustersFile('1.3.0')).find(({ id }) => id === 'drbd') as SavedCluster;
    const { simulation, run } = machinesOf(parseWorld(saved.world));

    for (const edit of edits) await run('node1', `sed -i '${edit}' ${FILE}`);
    return simulation.closed();
  }

  const dump = (world: World) => machinesOf(world).attempt('node1', 'drbdadm dump');

  test.each([
    ['over a net section', [OWN_NET, HINT], /^(?=.*timeout\s+50)(?=.*fencing\s+resource-only)/s],
    ['twice', [hint('resource-and-stonith'), HINT], /fencing\s+resource-and-stonith/],
    ['twice over a net section', [OWN_NET, HINT, HINT], /^(?=.*timeout\s+50)(?=.*fencing\s+resource-only)/s],
    ['over handlers', ['/^resource/a handlers { split-brain /bin/true; }', HINT], /^(?=.*split-brain)(?=.*unfence)/s],
  ])('that got the hint %s means what it meant', async (_, edits, settings) => {
    const world = await edited(...edits);

    expect((await dump(migrateWorld(world, RELEASE))).stderr).toContain('conflicting use');
    expect((await dump(migrateWorld(world, '1.3.0'))).stdout).toMatch(settings);
  });

  test("is corrected in an undo step, also in a machine's saved state", async () => {
    const before = machinesOf(await edited(OWN_NET, HINT));
    await before.run('host', 'virsh managedsave node1');
    const world = before.simulation.closed();
    const moment = { branch: { origin: { world }, entries: [], release: '1.3.0' }, entries: 0, time: world.now };
    const { run } = machinesOf(migrateStored({ world, moment }));

    await run('host', 'virsh start node1');
    expect(await run('node1', 'drbdadm dump')).toContain('resource-only');
  });

  test('that the hint left right stays as it is', async () => {
    const world = await edited(HINT);

    expect(migrateWorld(world, '1.3.0')).toBe(world);
  });

  test.each([
    ['a second common section', '1i common { net { protocol C; } }'],
    ['two protocols', '/^resource/a protocol A; protocol C;'],
    ['two net sections', '/^resource/a net { timeout 50; } net { ping-int 10; }'],
    ['a repeated address', 's/address [^;]*;/& &/'],
  ])("with its user's own mistake is refused: %s", async (_, edit) => {
    expect((await dump(migrateWorld(await edited(edit), '1.3.0'))).stderr).toContain('conflicting use');
  });
});
