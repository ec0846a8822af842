import { describe, expect, test } from 'vitest';
import { readSite } from '../../../src/lab/format/site/read-site';
import { declaredWorld } from '../../../src/lab/worlds/declared-world';
import { Cluster } from '../../../src/library/cluster';
import { decisiveSettings } from '../../../src/simulation/support/decisive';
import { machinesOf } from '../machines';
import { equippedSite, succeed } from './site';

const MACHINES = 'machines: [{name: z1, address: 10.0.0.11}, {name: z2, address: 10.0.0.12}]';

describe("a site's equipment", () => {
  test.each([
    ['pdus: [{address: 10.0.0.11}]', /10.0.0.11 is already in use/],
    ['pdus: [{address: 10.0.0.21, outlets: {1: z9}}]', /z9/],
    ['pdus: [{address: 10.0.0.21, outlets: {100: z1}}]', /100/],
    ['pdus: [{address: 10.0.0.21, hostname: apc}, {address: 10.0.0.22, hostname: APC}]', /APC is already in use/],
    ['vcenter: {username: kim}', /address/],
    ['volumeGroup: a b', /volumeGroup/],
  ])('%s is refused', async (field, message) => {
    await expect(Cluster.create({ site: `${field}\n${MACHINES}` })).rejects.toThrow(message);
  });

  test('is saved with its machines', async () => {
    const cluster = await Cluster.create({ saved: await (await equippedSite()).save() });
    const command = 'fence_vmware_rest -a 10.0.0.30 -l fence -p secret --ssl-insecure -o list';
    expect(await succeed(cluster, 'z1', command)).toBe('z1,\nz2,\n');
  });

  test('works on Debian, where an agent that is not simulated is reported as decisive', async () => {
    const site = `distribution: debian\nprepared: cluster\nvirtualbox: {username: root}\n${MACHINES}`;
    const { run, simulation } = machinesOf(await declaredWorld('ready', readSite(site, 'site.yaml'), 1));
    const boot = simulation.world.machines.z2?.boot;

    await run('z1', 'pcs stonith fence z2');
    expect(simulation.world.machines.z2?.boot).not.toBe(boot);
    expect(decisiveSettings(simulation.world)).toEqual([]);

    await run('z1', 'pcs stonith create ilo fence_ilo ip=10.0.0.9 username=a password=b');
    expect(decisiveSettings(simulation.world)).toContainEqual({ machine: 'z1', what: 'the agent fence_ilo of ilo' });
  });
});
