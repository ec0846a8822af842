import { beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../../src/library/cluster';

const NODE = 'node1.example.com';

describe.each(['course', 'current'] as const)('crm with the tool set %s', (tools) => {
  let cluster: Cluster;

  async function run(command: string): Promise<string> {
    const { exitCode, stdout, stderr } = await cluster.run('node1', command);
    expect(exitCode, stderr).toBe(0);
    return stdout;
  }

  beforeAll(async () => {
    cluster = await Cluster.create({ world: 'ready', tools });
    await run(`pcs host auth -u hacluster -p centos ${NODE} && pcs cluster setup one ${NODE} --start --wait=60`);
    await run('dnf -y install crmsh && crm configure property stonith-enabled=false');
    await run('crm -w configure primitive app Dummy');
  }, 300_000);

  test('can still commit after a demotion and a promotion', async () => {
    await run('crm configure primitive db ocf:pacemaker:Stateful meta target-role=Stopped');
    await run('crm configure clone dbs db meta promotable=true');

    await run('crm -w resource demote dbs && crm configure property batch-limit=5');
    await run('crm -w resource promote dbs && crm configure property batch-limit=6');
    expect(await run('crm resource status')).toContain(`Promoted: [ ${NODE} ]`);
  });

  test('knows the properties of that Pacemaker', async () => {
    const output = await run('crm configure property node-pending-timeout=0');

    expect(output.includes('unknown attribute')).toBe(tools === 'course');
  });

  test("sets a stickiness that outweighs the build's own", async () => {
    await run('crm configure rsc_defaults resource-stickiness=100');

    expect(await run('crm resource scores')).toContain(`app allocation score on ${NODE}: 100\n`);
  });

  test('traces an agent, and leaves the resource as it was', async () => {
    await run('crm resource start app');
    const before = await run('crm configure show app');

    await run('crm resource trace app && crm -w resource restart app && crm resource untrace app');
    expect(await run('ls /var/lib/heartbeat/trace_ra/Dummy')).toContain('app.start.');
    expect(await run('crm configure show app')).toBe(before);
  });

  test.each([
    'ms old state',
    'location two app rule 1: site eq a rule 2: site eq b',
    'colocation with inf: app dbs:Master',
    'location role dbs rule role=Slave 1: site eq a',
    'primitive watched ocf:pacemaker:Stateful op monitor interval=9 role=Master op monitor interval=8',
  ])('takes "%s", or says that it is not simulated', async (statement) => {
    if (statement.startsWith('ms')) await run('crm configure primitive state ocf:pacemaker:Stateful');

    const { exitCode, stdout, stderr } = await cluster.run('node1', `crm configure ${statement}`);

    expect(exitCode, stderr).toBe(tools === 'course' ? 0 : 1);
    expect(/with Pacemaker 3 is not simulated/.test(stdout + stderr)).toBe(tools === 'current');
  });
});
