import { describe, expect, it } from 'vitest';
import { injectFault } from '../../../src/faults/inject';
import { dummy, trio } from '../trio';

const written = (name: string) => `cibadmin -Q -o status | sed -n 's/.* name="${name}" value="\\([^"]*\\)".*/\\1/p'`;

describe('dampening', () => {
  it('waits for further changes, so that a flap never reaches the CIB', async () => {
    const { sh } = await trio();
    expect(await sh(`attrd_updater -n mood -U 1 -d 20; sleep 15; ${written('mood')}`)).toBe('');
    expect(await sh('attrd_updater -n mood -Q')).toContain('value="1"');
    expect(await sh(`sleep 6; ${written('mood')}`)).toBe('1\n');
    expect(
      await sh(`attrd_updater -n mood -U 2; sleep 15; attrd_updater -n mood -U 3; sleep 15; ${written('mood')}`),
    ).toBe('1\n');
    expect(await sh(`sleep 6; ${written('mood')}`)).toBe('3\n');
    expect(await sh(`attrd_updater -n mood -D; sleep 5; ${written('mood')}; sleep 20; ${written('mood')}`)).toBe('3\n');
  });

  it('is cut short by --refresh and by a new delay', async () => {
    const { sh } = await trio();
    expect(await sh(`attrd_updater -n mood -U 1 -d 1m; attrd_updater -R; ${written('mood')}`)).toBe('1\n');
    expect(await sh(`attrd_updater -n mood -U 2; attrd_updater -n mood -Y -d 0; ${written('mood')}`)).toBe('2\n');
    expect(await sh(`attrd_updater -n mood -U 3; ${written('mood')}`)).toBe('3\n');
  });

  it("follows ping's dampen", async () => {
    const { sh } = await trio();
    await sh('pcs resource create p ocf:pacemaker:ping host_list=192.168.122.1 dampen=30s');
    expect(await sh(`sleep 25; ${written('pingd')}`)).toBe('');
    expect(await sh(`sleep 15; ${written('pingd')}`)).toBe('1\n');
  });
});

it('an attribute that was created private stays out of the CIB', async () => {
  const { sh } = await trio();
  expect(await sh(`attrd_updater -n own -U 1 -p; attrd_updater -n own -U 2; attrd_updater -R; ${written('own')}`)).toBe(
    '',
  );
});

it.each(['__proto__', '___proto__', 'constructor'])('%s is a name like any other', async (name) => {
  const { sh } = await trio();
  await sh(`attrd_updater -n ${name} -U 1 -d 1; attrd_updater -n x -N ${name} -U 2; sleep 2`);
  expect(await sh(written(name))).toBe('1\n');
  expect(await sh('attrd_updater -n x -QA')).toBe(`name="x" host="${name}" value="2"\n`);
});

describe('node health', () => {
  it.each([
    ['HealthCPU', { kind: 'load', machine: 'node1', average: 4 }],
    ['HealthIOWait', { kind: 'disk', machine: 'node1', action: 'slow', delay: 1000 }],
    ['SysInfo min_disk_free=100M', { kind: 'disk', machine: 'node1', action: 'fill' }],
  ] as const)('%s moves resources off a node that turns red', async (agent, fault) => {
    const { sh, run, simulation } = await trio();
    await sh(`pcs property set node-health-strategy=migrate-on-red; ${dummy('a')}; pcs constraint location a prefers node1
      pcs resource create health ocf:pacemaker:${agent} op monitor interval=10s clone`);
    expect(await sh('sleep 5; crm_resource -W -r a')).toContain('node1');
    simulation.runtime.transact((world) => injectFault(world, fault));
    expect(await run('node2', 'sleep 35; crm_resource -W -r a')).toMatch(/node[23]/);
  });
});
