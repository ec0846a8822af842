/** The page says that a service answers, went down or recovered only if a client has seen that. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { observe } from '../../src/analysis/judge/observe';
import { evidenceOf } from '../../src/lab/grading/evidence';
import { judgePromise } from '../../src/lab/grading/promises';
import { promiseOf } from '../../src/lab/grading/testing';
import { attemptTrial } from '../../src/lab/grading/trial';
import { clientText } from '../../src/pages/student/topology/client-text';
import { clientsOf } from '../../src/pages/student/topology/scene/clients';
import { sentenceOf } from '../../src/pages/student/topology/statements/sentence';
import type { ClientView } from '../../src/views/cluster-view';
import { downtimeIn } from '../../src/views/tiles/outcome';
import type { World } from '../../src/world/world';
import { recordedRun } from './account-runs';

const AGENT = '/usr/lib/ocf/resource.d/local/stock';
const SCRIPT = /<<'EOF'\n(.*)\nEOF/s.exec(readFileSync('labs/own-agent/solution.sh', 'utf8'))?.[1];
const META_DATA = readFileSync('labs/own-agent/files/meta-data.xml', 'utf8');
const FREEZE = 'pkill -STOP -x stockd';
const KILL_UNMANAGED = 'crm_attribute -n maintenance-mode -v true; sleep 5; pkill -KILL -x stockd';

/** The group `shop`, with an address and a resource of `agent`. */
async function shop(agent: string, script = SCRIPT) {
  const run = await recordedRun('after-stock');
  const type = async (command: string, seconds = 1, machine = 'node1') => {
    await run.cause({ machine, command });
    await run.wait(seconds);
  };
  const seen = () => {
    const view = run.view();
    const client = view.clients[0] as ClientView;
    return { view, client, caption: clientText(client, view, 'en'), title: sentenceOf(view, 'en').title };
  };

  for (const machine of ['node1', 'node2']) {
    await type(`mkdir -p /usr/share/stockd $(dirname ${AGENT})`, 0, machine);
    await type(`cat > /usr/share/stockd/meta-data.xml <<'EOF'\n${META_DATA}EOF`, 0, machine);
    await type(`cat > ${AGENT} <<'EOF'\n${script}\nEOF`, 0, machine);
    await type(`chmod +x ${AGENT}`, 0, machine);
  }
  await type(`pcs resource create stock ${agent} op monitor interval=10s --group shop`, 30);
  return { ...run, type, seen };
}

async function tested(world: World, command: string, seconds: number) {
  const title = { ko: '', en: '' };
  const actions = [{ run: { machine: 'node1', command } }, { wait: seconds }];
  const attempt = await attemptTrial({ id: 'trial', title, weight: 1, actions, expect: [], always: null }, world);
  const { client } = await evidenceOf(attempt);

  return { downtime: downtimeIn(attempt.moments), told: client.map(({ en }) => en).join() };
}

test("an own agent's server is down from its hang until it answers again, by hand and in a test", async () => {
  const { type, seen, wait, runtime } = await shop('ocf:local:stock');
  const healthy = runtime.world;
  expect(seen().client).toMatchObject({ port: 8080, servedBy: 'node1', lastOutage: null });

  await type(FREEZE);
  expect(seen().view.health.down).toEqual(['shop']);
  expect(observe(runtime.world).services).toMatchObject([{ isUp: false }]);

  await wait(60);
  const { from = 0, to = 0 } = seen().client.lastOutage ?? {};
  expect(from - healthy.now).toBeLessThan(500);
  expect(to - from).toBeGreaterThan(10_000);

  const { downtime } = await tested(healthy, FREEZE, 60);
  expect(Math.abs((downtime?.ms ?? 0) - (to - from))).toBeLessThan(500);
});

test("an own agent's server that is killed in maintenance mode is down, until its resource is deleted", async () => {
  const { type, seen, runtime } = await shop('ocf:local:stock');
  const { downtime, told } = await tested(runtime.world, KILL_UNMANAGED, 5);
  expect(downtime?.isDown).toBe(true);
  expect(told).toContain('8080');

  await type(KILL_UNMANAGED);
  expect(seen().client).toMatchObject({ port: 8080, servedBy: null });

  await type('crm_attribute -n maintenance-mode -D; pcs resource delete stock', 10);
  expect(seen().client).toMatchObject({ port: null, servedBy: 'node1', lastOutage: null });
});

test('a server whose port is unknown is not said to answer, or to have recovered', async () => {
  // The agent works, but never spells out its program's name.
  const { type, seen, runtime } = await shop('ocf:local:stock', SCRIPT?.replaceAll('stockd', "stock''d"));
  expect(seen().caption).toMatchObject({ mark: 'warning', status: 'node1 answers a ping.' });
  expect(await tested(runtime.world, KILL_UNMANAGED, 5)).toEqual({
    downtime: null,
    told: expect.stringContaining('unknown'),
  });

  await type(FREEZE, 60);
  const { view, client, title } = seen();
  expect([view.health.up, view.account?.outcome, client.lastOutage]).toEqual([['shop'], 'unknown', null]);
  expect(title).not.toMatch(/service is up|\d\ss/);
});

test('an agent that only exits with 0 is not taken at its word', async () => {
  const liar = '#!/bin/sh\n[ "$1" = meta-data ] && cat /usr/share/stockd/meta-data.xml\nexit 0';
  const { seen, type } = await shop('ocf:local:stock', liar);
  await type('true', 60);

  const { view, title } = seen();
  expect(title).toBe('Whether the service answers is unknown');
  expect(clientsOf(view, [])).toMatchObject([{ isDoubtful: true }]);
});

test.each(['ocf:local:stock', 'ocf:heartbeat:Dummy'])(
  'a refresh of %s is no outage, and the last real one is still recalled',
  async (agent) => {
    const { type, seen } = await shop(agent);
    await type('pcs resource create state ocf:pacemaker:Stateful promotable', 10);
    await type('ip address del 192.168.90.200/24 dev eth1', 90);
    const before = seen();
    expect(before.client.lastOutage).not.toBeNull();

    await type('pcs resource cleanup', 10);
    await type('pcs resource refresh', 10);
    expect(seen().client.lastOutage).toEqual(before.client.lastOutage);
    expect(seen().view.services).toEqual(before.view.services);
  },
);

test('a refresh that finds a resource stopped begins its outage', async () => {
  const { type, seen } = await shop('ocf:heartbeat:Dummy');
  await type('pcs resource unmanage stock --monitor; sleep 2; crm_resource -r stock --force-stop');
  expect(seen().view.health.down).toEqual([]);

  await type('pcs resource refresh', 5);
  expect(seen().view.health.down).toEqual(['shop']);
});

test.each(['delete stock', 'disable stock'])('pcs resource %s is no recovery from a hang', async (action) => {
  const { type, seen } = await shop('systemd:stockd');
  await type(FREEZE, 60);
  expect(seen().view.account?.outcome).toBe('down');

  await type(`pcs resource ${action}`, 120);
  const { view, client, caption } = seen();
  expect([view.account?.outcome, view.account?.outages, client.lastOutage]).toEqual(['unknown', null, null]);
  expect(caption.status).toBe('node1 answers a ping.');
});

test('a refresh of a web server beside its address is no outage', async () => {
  const run = await recordedRun('after-practice-pair');
  const type = async (command: string) => {
    await run.cause({ machine: 'node1', command });
    await run.wait(10);
  };
  const address = observe(run.runtime.world).services[0]?.service.primitives.find((each) => each.address)?.id;
  await type(`pcs resource group remove web ${address}; pcs constraint colocation add web with ${address}`);
  const { services } = run.view();
  expect(services).toHaveLength(2);

  await type('pcs resource refresh');
  expect(run.view().services).toEqual(services);
});

test.each([
  ['san', 'fs', 'device=/dev/data/wwww'],
  ['pair', 'website', 'configfile=/etc/httpd/none.conf'],
])('in %s, the outage lasts from disabling %s through its failed starts', async (cluster, member, mistake) => {
  const run = await recordedRun(`after-practice-${cluster}`);
  await run.cause({ machine: 'node1', command: `pcs resource disable ${member} --wait` });
  await run.wait(10);
  const disabled = run.view();
  expect(sentenceOf(disabled, 'en').title).not.toContain('service is up');
  expect(disabled.services).toMatchObject([{ id: 'web', downSince: expect.any(Number) }]);
  // Stored grades rest on a judge that excuses what is disabled.
  expect(observe(run.runtime.world).services).toMatchObject([{ isUp: true }]);

  await run.cause({
    machine: 'node1',
    command: `pcs resource update ${member} ${mistake} --force; pcs resource enable ${member}`,
  });
  await run.wait(60);
  const { account } = run.view();
  expect(account).toMatchObject({ outcome: 'down', outages: [{ from: disabled.services[0]?.downSince, to: null }] });
  expect(account?.phases.map(({ name }) => name)).not.toContain('recovery');
});

test('a disabled member that maintenance mode keeps running is no outage', async () => {
  const run = await recordedRun('after-practice-san');
  await run.cause({ machine: 'node1', command: 'pcs property set maintenance-mode=true; pcs resource disable fs' });
  await run.wait(10);

  expect(run.view().services).toMatchObject([{ id: 'web', downSince: null }]);
});

test('a new member that starts nowhere leads to no recovery', async () => {
  const run = await recordedRun('after-practice-san');
  const command =
    'pcs resource create logs Filesystem device=/dev/data/none directory=/mnt fstype=xfs --group web --before vip';
  await run.cause({ machine: 'node1', command });
  await run.wait(60);

  const { health, account } = run.view();
  expect(health.down).toEqual(['web']);
  expect(account?.phases.map(({ name }) => name)).not.toContain('recovery');
});

test('a disabled server whose port is no longer asked is not said to be up', async () => {
  const { type, seen } = await shop('systemd:stockd');
  await type('pcs resource disable stock', 10);

  expect(seen().title).toBe('stock is disabled');
});

/** Its start returns before the server listens. */
const HASTY = `#!/bin/bash
runs() { [ -f /run/stockd.pid ] && kill -0 $(cat /run/stockd.pid); }
case $1 in
start) runs || /usr/sbin/stockd --port 8080 --data /etc/stockd/stock.csv ;;
stop) runs && kill $(cat /run/stockd.pid); while runs; do sleep 1; done ;;
monitor) runs || exit 7 ;;
meta-data) cat /usr/share/stockd/meta-data.xml ;;
esac
exit 0`;

async function passedTest(script: string) {
  const { runtime } = await shop('ocf:local:stock', script);
  // The judge has no client for this server, so only a promise with a command of its own can be kept.
  const promise = promiseOf({
    served: '192.168.90.200',
    under: ['power-off'],
    within: 120,
    succeeds: 'runs(stock)# true',
  });
  const { isWorse, detail, moments } = await judgePromise(promise, runtime.world, false);
  expect(isWorse, detail.en).toBe(false);

  return { told: detail.en, replayed: downtimeIn(moments) };
}

test("a passed test quotes the outage of its replay, although an own agent's start returns early", async () => {
  const { told, replayed } = await passedTest(HASTY);

  expect(told).toContain(`outage after a fault was ${((replayed?.ms ?? 0) / 1000).toFixed(1)} s`);
});

test('a passed test quotes no outage of a server whose port is unknown', async () => {
  const { told } = await passedTest(HASTY.replaceAll('stockd', "stock''d"));

  expect(told).not.toContain('outage after a fault');
});

test('an address that two services are given has one client, who is served again once it is taken from one', async () => {
  const { type, seen } = await shop('ocf:local:stock');
  const { address } = seen().client;
  const clientsAt = () => seen().view.clients.filter((client) => client.address === address);

  await type(`pcs resource create twin ocf:heartbeat:IPaddr2 ip=${address} cidr_netmask=24 --force`, 30);
  expect(seen().view.services.map(({ id }) => id)).toContain('twin');
  expect(clientsAt()).toHaveLength(1);

  await type('pcs resource update twin ip=192.168.90.88', 60);
  expect(clientsAt()).toMatchObject([{ problem: null, downSince: null }]);
});
