import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster } from '../../src/library';
import { textOf } from './stored';

const FOLDER = 'test/released/1.2.0';

async function expectDebianSite(cluster: Cluster): Promise<void> {
  expect(await cluster.readFile('deb1', '/etc/os-release')).toContain('bookworm');
  expect((await cluster.status()).resources).toMatchObject({
    'fence-deb1': { agent: 'stonith:fence_apc_snmp' },
    'fence-deb2': { agent: 'stonith:fence_vmware_rest' },
  });

  for (const [fencer, target] of [
    ['deb1', 'deb2'],
    ['deb2', 'deb1'],
  ] as const) {
    const copy = await cluster.fork();
    await copy.run(fencer, `stonith_admin --fence ${target}`);
    expect((await copy.status()).machines[target]?.power, target).toBe('off');
  }
}

test('a cluster that the library of 1.2.0 saved has its file, its address and its fence devices', async () => {
  const cluster = await Cluster.create({ saved: readFileSync(`${FOLDER}/library.json.gz`) });

  expect(await cluster.readFile('deb1', '/root/note')).toBe('from the library\n');
  expect((await cluster.status()).resources.vip?.runningOn).toEqual(['deb1']);
  await expectDebianSite(cluster);
});

test('a site file of 1.2.0 gives Debian machines with a PDU and a vCenter', async () => {
  await expectDebianSite(await Cluster.create({ site: textOf(FOLDER, 'site.yaml') }));
});
