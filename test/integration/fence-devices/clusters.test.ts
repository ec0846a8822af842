import { describe, expect, test } from 'vitest';
import { tryFencing } from '../../../src/analysis/diagnosis/fence-trial';
import { findNode } from '../../../src/analysis/facts/clusters';
import { memoize } from '../../../src/kernel/memoize';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { readSite } from '../../../src/lab/format/site/read-site';
import { declaredWorld } from '../../../src/lab/worlds/declared-world';
import { Cluster } from '../../../src/library/cluster';
import { controllerOf } from '../../../src/views/fence-controller';
import { fencingDiagram } from '../../../src/views/stage/fencing/diagram';
import { fencingMessages } from '../../../src/views/stage/fencing/messages';
import { probesOf } from '../../../src/views/stage/fencing/try-paths';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';
import { succeed } from './site';

const TWO_OUTLETS = 'pdus: [{address: 10.9.0.5, outlets: {3: z1, 4: z2, 5: z2}}]';

const DEVICES = [
  {
    kind: 'pdu',
    agent: 'fence_apc_snmp',
    field: TWO_OUTLETS,
    mistakes: [
      ['community=public', 'login', "can't switch"],
      ['community=other', 'login', 'ignores requests'],
      ['pcmk_host_map=z2:1', 'outlet', 'Nothing is plugged'],
      ['pcmk_host_map=z2:3', 'outlet', 'z1'],
    ],
  },
  {
    kind: 'vcenter',
    agent: 'fence_vmware_rest',
    field: 'vcenter: {address: 10.9.0.5}',
    mistakes: [
      ['ssl_insecure=', 'vcenter', 'HTTPS'],
      ['ssl_insecure= ssl=1', 'login', 'self-signed'],
      ['username=administrator', 'login', 'user name'],
      ['pcmk_host_map=z2:Z2', 'plug', 'no guest named Z2'],
    ],
  },
  {
    kind: 'virtualbox',
    agent: 'fence_vbox',
    field: 'virtualbox: {username: kim}\nhypervisor: {address: 10.9.0.5}',
    mistakes: [['username=root', 'plug', 'its own guests']],
  },
];

const siteWith = (field: string) =>
  `${field}\nprepared: cluster\nmachines: [{name: z1, address: 10.0.0.11}, {name: z2, address: 10.0.0.12}]`;

const worldWith = memoize((field: string) => declaredWorld('ready', readSite(siteWith(field), 'site.yaml'), 1));

async function fencingOfZ2(world: World) {
  const found = findNode(world, 'z2');
  const { fencing } = fencingDiagram(world, fencingMessages.en, await probesOf(world));
  return {
    isFenced: found && (await tryFencing(world, found.cluster, found.node)).is === 'fenced',
    problems: fencing?.nodes.find(({ machine }) => machine === 'z2')?.paths.flatMap(({ problem }) => problem ?? []),
  };
}

describe.each(DEVICES)('a cluster with a $kind', ({ kind, agent, field, mistakes }) => {
  test('fences through it', async () => {
    const world = await worldWith(field);
    expect(await fencingOfZ2(world)).toEqual({ isFenced: true, problems: [] });
    expect(controllerOf(world, 'z1', agent, { ip: '10.9.0.5' })?.kind).toBe(kind);
  });

  test.each(mistakes)('with %s, the path is marked at the %s', async (options, hop, words) => {
    const { run, wait, simulation } = machinesOf(await worldWith(field));
    await run('z1', `pcs stonith update fence-z2 ${options}`);
    await wait(3);

    expect(await fencingOfZ2(simulation.world)).toMatchObject({
      isFenced: false,
      problems: [{ hop, text: expect.stringContaining(words) }],
    });
  });

  test('passes the stress test only if its device can fence', RELEASE_ONLY, async () => {
    const cluster = await Cluster.create({ site: siteWith(field) });
    await succeed(cluster, 'z1', 'pcs resource create vip IPaddr2 ip=10.0.0.50 --wait');
    const sound = await cluster.stress();
    expect(sound.verdict, sound.text).toBe('passed');

    const [options] = mistakes[0] ?? [];
    await succeed(cluster, 'z1', `pcs stonith update fence-z2 ${options}`);
    const broken = await cluster.stress();
    expect(broken.verdict, broken.text).toBe('failed');
  });
});

test('a server on two PDUs is fenced by both', async () => {
  const world = await worldWith('pdus: [{address: 10.9.0.5}, {address: 10.9.0.6}]');
  expect(await fencingOfZ2(world)).toEqual({ isFenced: true, problems: [] });
});

test('with one device for two outlets, the path names the outlet that stays on', async () => {
  const { run, wait, simulation } = machinesOf(await worldWith(TWO_OUTLETS));
  await run('z1', 'pcs stonith delete fence-z2_2 && pcs stonith update fence-z2 pcmk_host_map=z2:4,5');
  await wait(3);

  expect(await fencingOfZ2(simulation.world)).toMatchObject({
    isFenced: false,
    problems: [{ hop: 'outlet', text: expect.stringContaining('outlet 5 is not switched') }],
  });
});
