// 1.3.0's drbdadm let a file repeat what the real one refuses.
import { describe, expect, test } from 'vitest';
import { withWaiver } from '../../src/kernel/waivers';
import { keptBehaviours } from '../../src/simulation/migration/kept-behaviours';
import { waiversOfSaved } from '../../src/simulation/migration/waivers-of-release';
import { parseWorld } from '../../src/simulation/saved-world';
import { clustersFile, readLines, type SavedCluster } from '../../tools/evidence/files';
import { machinesOf } from '../integration/machines';

const FILE = '/etc/drbd.d/r0.res';

function mirror() {
  const saved = readLines<SavedCluster>(clustersFile('1.3.0')).find(({ id }) => id === 'drbd') as SavedCluster;
  return parseWorld(saved.world);
}

test('a right file gets no earlier behaviour', () => {
  expect(keptBehaviours(mirror())).toEqual([]);
});

describe.each([
  ['a second common section', '1i common { net { protocol C; } }'],
  ['a second global section', '1i global { usage-count no; }'],
  ['two protocols', '/^resource/a protocol A; protocol C;'],
  ['a net option with two values', '/^resource/a net { timeout 50; ping-int 10; timeout 60; }'],
  ['a repeat after a section', '/^resource/a net { timeout 50; } device /dev/drbd0; device /dev/drbd0;'],
  ['a repeated address', 's/address [^;]*;/& &/'],
  ['a repeated device', 's/device [^;]*;/& &/'],
])('%s', (_, edit) => {
  test('is refused, except in a cluster that 1.3.0 saved', async () => {
    const { simulation, run, refusal } = machinesOf(mirror());
    await run('node1', `sed -i '${edit}' ${FILE}`);
    expect(await refusal('node1', 'drbdadm dump')).toMatch(/conflicting use|ambiguous inheritance/);

    const { world } = simulation.runtime;
    const reopened = waiversOfSaved(world, '1.3.0').reduce(withWaiver, world);

    expect(await machinesOf(reopened).run('node1', 'drbdadm dump')).toContain('resource r0');
  });
});
