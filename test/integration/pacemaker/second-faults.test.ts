import { beforeAll, describe, expect, it } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { INSTALL, machinesOf, POWER_FENCING } from '../machines';

const NODES = 'node1.example.com node2.example.com node3.example.com';
const HOSTS = "'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'";

/** Three nodes whose fencing waits a minute. node3 is the DC, and `app` runs on node2. */
let cluster: World;

beforeAll(async () => {
  const { simulation, run } = machinesOf(await startWorld('ready', 1));
  for (const node of ['node1', 'node2', 'node3']) await run(node, `${INSTALL} fence-agents-virsh`);
  await run('node1', `pcs host auth -u hacluster -p centos ${NODES}`);
  await run('node1', `pcs cluster setup trio ${NODES} --enable --start --wait=120`);
  await run('node1', `${POWER_FENCING} && pcs stonith update power ${HOSTS} pcmk_delay_base=60s`);
  await run('node1', 'pcs resource create app ocf:heartbeat:Delay startdelay=0 stopdelay=3 mondelay=0');
  await run('node1', 'pcs constraint location app prefers node2.example.com=100 node3.example.com=50; sleep 15');
  expect(await run('node1', 'crmadmin -D; pcs resource')).toMatch(/is: node3.*Started node2/s);
  cluster = simulation.closed();
}, 120_000);

describe('while a fencing is pending', { timeout: 60_000 }, () => {
  async function pending() {
    const lab = machinesOf(cluster);
    await lab.run('host', 'virsh destroy node2; sleep 12');
    return lab;
  }

  it('nothing starts, even if the target has joined again', async () => {
    const { run, wait } = await pending();
    await run('host', 'virsh start node2; sleep 50');
    expect(await run('node1', 'crm_mon -1r')).toMatch(/Online: [^\n]*node2.*Delay\):\s+Stopped.*Pending Fencing/s);
    await wait(70);
    expect(await run('node1', 'pcs resource')).toContain('Started node2');
  });

  it("another node's request is merged with it", async () => {
    const { run } = await pending();
    await run('node1', 'pcs stonith fence node2.example.com');
    expect(await run('node1', 'journalctl -u pacemaker')).toContain('(merged): OK');
  });

  it('the DC asks again if its fencer is killed', async () => {
    const { run } = await pending();
    await run('node3', 'killall -9 pacemaker-fenced; sleep 130');
    expect(await run('node1', 'pcs stonith history; pcs resource')).toMatch(/presumed failed.*successful.*Started/s);
  });
});

it('a DC that is back before it was missed is replaced at once', async () => {
  const { run } = machinesOf(cluster);
  await run('node1', 'pcs stonith update power pcmk_delay_base=0; pcs cluster config update totem token=20000');
  await run('host', 'virsh reset node3; sleep 50');
  expect(await run('node1', 'journalctl -u pacemaker -S -50s')).toMatch(/DC.*node3.*S_NOT_DC -> S_ELECTION/s);
}, 60_000);

describe('as recorded on the real cluster', { timeout: 60_000 }, () => {
  it('a killed fencer fails its device twice, and the second failure restarts it', async () => {
    const { run } = machinesOf(cluster);
    await run('node1', 'pcs constraint location power prefers node1.example.com; sleep 10');
    expect(await run('node1', 'killall -9 pacemaker-fenced; sleep 5; crm_mon -1')).toContain(
      '(Error: Lost connection to fencer)\n',
    );
    expect(await run('node1', 'sleep 70; crm_mon -1f')).toMatch(
      /power[^\n]*Started.*fail-count=2.*'power' not active/s,
    );
  });

  it.each([
    ['node3', true],
    ['node1', false],
  ])("a killed scheduler ends only the DC's controller: %s", async (node, ends) => {
    const log = await machinesOf(cluster).run(
      node,
      'pkill -9 -f /pacemaker-scheduler[d]; sleep 2; journalctl -u pacemaker -S -3s',
    );
    expect(log.includes('Respawning pacemaker-controld')).toBe(ends);
  });

  it('a slow agent has a process, and killing it fails the operation', async () => {
    const { run } = machinesOf(cluster);
    await run('node2', "pcs resource update app startdelay=20; sleep 8; pkill -9 -f 'Dela[y] start'; sleep 40");
    expect(await run('node1', 'crm_mon -1')).toMatch(/Started node3.*start on node2.*interrupted by Killed signal/s);
    expect(await run('node3', 'ps ax')).not.toContain('Delay');
  });

  it('a refresh waits for the start that is under way', async () => {
    const { run } = machinesOf(cluster);
    await run('node1', 'pcs resource update app startdelay=20; sleep 8');
    const refresh = 'timeout 5 crm_resource -r app --refresh -N node2.example.com; echo status $?';
    expect(await run('node1', `${refresh}; pcs resource`)).toMatch(/status 124.*Starting node2/s);
    expect(await run('node1', 'sleep 20; pcs resource; pcs property')).toMatch(/Started node2.*last-lrm-refresh/s);
  });
});

describe('a resource that dies during a transition', { timeout: 60_000 }, () => {
  it('stays failed and uncounted if that transition started its monitor, until the scheduler runs again', async () => {
    const { run } = machinesOf(cluster);
    await run('node2', 'pcs resource create base ocf:heartbeat:Dummy op monitor interval=2s --group g --disabled');
    await run('node2', 'pcs resource group add g app; pcs resource update app startdelay=12; sleep 10');
    await run('node2', 'pcs resource enable base; sleep 4; rm /run/resource-agents/Dummy-base.state; sleep 40');
    const status = await run('node1', 'crm_mon -1f');
    expect(status).toMatch(/Dummy\):\s+FAILED node2/);
    expect(status).not.toContain('fail-count');
    await run('node1', 'pcs property set cluster-recheck-interval=14min; sleep 20');
    expect(await run('node1', 'pcs resource')).toMatch(/Dummy\):\s+Started node2/);
  });

  it('cannot be promoted or demoted by the Stateful agent, which does not start a promoted one either', async () => {
    const agent = 'OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=x /usr/lib/ocf/resource.d/pacemaker/Stateful';
    const loop = `for a in promote demote start promote start; do ${agent} $a &>/dev/null; printf $?; done`;
    expect(await machinesOf(cluster).run('node1', loop)).toBe('77008');
  });
});
