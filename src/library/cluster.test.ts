import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Cluster, ClusterError } from '.';

const ADDRESS = '192.168.90.200';
const trio = await Cluster.create({ world: 'after-practice-trio' });

const pageOf = async (cluster: Cluster) => (await cluster.run('host', `curl -s ${ADDRESS}`)).stdout;

async function failOver(cluster: Cluster): Promise<string> {
  await cluster.run('host', 'virsh destroy node1');
  await cluster.wait(60);
  return (await cluster.run('node2', 'journalctl -u pacemaker')).stdout;
}

describe('forks', () => {
  test('a fork fails over, while its original goes on serving', async () => {
    const original = await trio.fork();
    const copy = await original.fork();
    await failOver(copy);

    expect([await pageOf(copy), await pageOf(original)]).toEqual(['node2.example.com\n', 'node1.example.com\n']);
  });

  test('clusters that run at once end as one that runs alone', async () => {
    const alone = await trio.fork().then(failOver);

    expect(alone).toContain('node1');
    expect(await Promise.all([trio.fork().then(failOver), trio.fork().then(failOver)])).toEqual([alone, alone]);
  });

  test('changing a status changes no cluster', async () => {
    (await trio.status()).resources.vip?.runningOn.push('other');

    expect((await trio.status()).resources.vip?.runningOn).toEqual(['node1']);
  });
});

describe('create', () => {
  test('builds a site with the chosen tools', async () => {
    const site = { prepared: 'cluster', machines: [{ name: 'db1' }, { name: 'db2' }] };
    const cluster = await Cluster.create({ site, tools: 'current' });

    expect(Object.values((await cluster.status()).nodes)).toMatchObject([
      { machine: 'db1', state: 'online' },
      { machine: 'db2', state: 'online' },
    ]);
    expect((await cluster.run('db1', 'pcs --version')).stdout).toMatch(/^0\.12/);
  });

  test('goes on from a saved world as the saved cluster does', async () => {
    const restored = await Cluster.create({ saved: await trio.save() });

    expect(await failOver(restored)).toBe(await trio.fork().then(failOver));
  });

  test("copies a cluster's files, and says what it assumed", async () => {
    const { stdout } = await (await trio.fork()).run('node1', 'pcs cluster cib');
    const copy = await Cluster.create({ files: { 'cib.xml': stdout }, language: 'ko' });

    expect((await copy.status()).resources.vip?.runningOn).toEqual(['node1']);
    expect(copy.notes.join()).toMatch(/corosync\.conf.*니다/);
  });
});

describe('commands and files', () => {
  test('a written script runs with its input, user and timeout', async () => {
    const cluster = await trio.fork();
    await cluster.writeFile('node1', '/opt/new/job', '#!/bin/bash\nwhoami; cat >&2; sleep 99\n', { mode: 0o755 });

    const result = await cluster.run('node1', '/opt/new/job', { user: 'hacluster', stdin: '안녕', timeoutSeconds: 5 });
    expect(result).toEqual({ stdout: 'hacluster\n', stderr: '안녕', exitCode: 124, seconds: 5 });
  });

  test('calls take effect in order, also after one that is refused', async () => {
    const cluster = await trio.fork();
    const results = await Promise.allSettled([
      cluster.writeFile('node1', '/tmp/log', new TextEncoder().encode('가\n')),
      cluster.run('node1', 'sleep 5; echo b >> /tmp/log'),
      cluster.run('nowhere', 'true'),
      cluster.run('node1', 'echo c >> /tmp/log'),
      cluster.readFile('node1', '/tmp/log'),
    ]);

    expect(results.at(-1)).toMatchObject({ value: '가\nb\nc\n' });
  });

  test('a full disk takes no file, and a machine that is off no command', async () => {
    const cluster = await trio.fork();
    await cluster.inject({ kind: 'disk', machine: 'node3', action: 'fill' });
    await expect(cluster.writeFile('node3', '/root/a', 'a')).rejects.toThrow('No space left');

    await cluster.inject({ kind: 'power', machine: 'node3', action: 'off' });
    expect(await cluster.run('node3', 'true')).toMatchObject({ exitCode: 255, stderr: expect.stringContaining('off') });
  });

  test('fake timers stop nothing', async () => {
    // With a frozen `performance`, the simulation would never pause, and so never need a timer.
    vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval', 'setImmediate'] });
    onTestFinished(() => void vi.useRealTimers());

    const cluster = await trio.fork();
    await failOver(cluster);

    expect(await pageOf(cluster)).toBe('node2.example.com\n');
  });
});

describe('status', () => {
  test('shows both sides of a split brain, and its end', async () => {
    const cluster = await trio.fork();
    await cluster.run('node1', 'pcs property set stonith-enabled=false no-quorum-policy=ignore');
    await cluster.inject({ kind: 'split', island: ['node1'] });
    await cluster.wait(60);

    const majority = await cluster.status();
    expect(majority).toMatchObject({ quorate: true, nodes: { node1: { state: 'offline' } } });
    expect(majority.dangers).toContainEqual(expect.objectContaining({ kind: 'active-twice', what: 'vip' }));
    expect(await cluster.status({ machine: 'node1' })).toMatchObject({ reportedBy: 'node1', quorate: false });

    await cluster.clearFaults();
    await cluster.wait(120);
    expect(await cluster.status()).toMatchObject({ dangers: [], nodes: { node1: { state: 'online' } } });
  });

  test('does not ask a frozen DC', async () => {
    const cluster = await trio.fork();
    const machine = String((await cluster.status()).dc);
    await cluster.inject({ kind: 'fence', machine, state: 'fails' });
    await cluster.inject({ kind: 'power', machine, action: 'freeze' });
    await cluster.wait(30);

    expect(await cluster.status()).toMatchObject({ nodes: { [machine]: { state: 'unclean' } } });
    expect(await cluster.status({ machine })).toMatchObject({ reportedBy: null });
  });
});

describe('verdicts', () => {
  test.each([
    ['kept', { fencedBy: 'fence_virsh', under: ['freeze'], on: ['node1'] }],
    ['broken', { served: ADDRESS, under: ['power-off'], within: 1 }],
    ['broken', { succeeds: 'host# false', under: ['standby'] }],
    ['unjudged', { served: ADDRESS, under: ['quorum-device'] }],
  ] as const)('a promise is %s: %j', async (verdict, promise) => {
    expect(await trio.judge(promise)).toMatchObject({ verdict });
  });

  test('two stress tests at once each report on their own cluster', async () => {
    const site = 'prepared: cluster\nmachines: [{name: db1}, {name: db2}]';
    const unfenced = await Cluster.create({ site });
    await unfenced.run('db1', 'pcs property set stonith-enabled=false');

    const [ofTrio, ofUnfenced] = await Promise.all([trio.stress(), unfenced.stress()]);

    expect(ofTrio.scenarios.find(({ id }) => id === 'power-off:node1')).toMatchObject({
      verdict: 'passed',
      fenced: ['node1'],
      outages: [{ service: 'web', recovered: true }],
    });
    expect(ofUnfenced.verdict).toBe('failed');
    expect(ofUnfenced.findings.flatMap(({ cure }) => cure.map(({ command }) => command)).join()).toContain(
      'stonith-enabled',
    );
    expect(ofUnfenced.text).not.toContain('node1');
  });
});

describe('a signal', () => {
  test.each<[string, (cluster: Cluster, signal: AbortSignal) => Promise<unknown>]>([
    ['run', (cluster, signal) => cluster.run('host', 'virsh destroy node1; while :; do :; done', { signal })],
    ['wait', (cluster, signal) => cluster.wait(1e9, { signal })],
    ['judge', (cluster, signal) => cluster.judge({ served: 'web', under: ['freeze', 'split'] }, { signal })],
    ['stress', (cluster, signal) => cluster.stress({ pairs: true, signal })],
  ])('ends %s, and leaves the cluster as it was', async (_name, call) => {
    const cluster = await trio.fork();

    await expect(call(cluster, AbortSignal.timeout(100))).rejects.toMatchObject({ name: 'TimeoutError' });
    expect(await cluster.status()).toEqual(await trio.status());
    expect(await pageOf(cluster)).toBe('node1.example.com\n');
  });

  test('ends create while the machines are being built, and leaves other clusters as they would be', async () => {
    const site = 'prepared: cluster\nmachines: [{name: db1}, {name: db2}]';
    const journalOf = async (cluster: Cluster) => (await cluster.run('db1', 'journalctl')).stdout;
    // This also loads the code, during which any signal would be noticed.
    const alone = await Cluster.create({ site });

    const beside = Cluster.create({ site });
    const aborted = Cluster.create({ site, signal: AbortSignal.timeout(30) });

    await expect(Promise.race([beside, aborted])).rejects.toMatchObject({ name: 'TimeoutError' });
    expect(await beside.then(journalOf)).toBe(await journalOf(alone));
  });

  test('that has fired lets nothing begin', async () => {
    const signal = AbortSignal.abort('stop');

    await expect(Cluster.create({ world: 'ready', signal })).rejects.toBe('stop');
    await expect(trio.run('node1', 'true', { signal })).rejects.toBe('stop');
  });
});

test.each<[string, RegExp, () => Promise<unknown>]>([
  ['unknown-name', /"trio".*after-practice-trio/, () => Cluster.create({ world: 'trio' })],
  ['unknown-name', /"constructor".*host, node1/, () => trio.run('constructor', 'true')],
  ['unknown-name', /"n1".*node1/, () => trio.inject({ kind: 'split', island: ['n1'] })],
  ['unknown-name', /"lan".*internal/, () => trio.inject({ kind: 'split', island: ['node1'], network: 'lan' })],
  ['unknown-name', /"e".*eth1/, () => trio.inject({ kind: 'cable', machine: 'node1', nic: 'e', plugged: false })],
  ['unknown-name', /"www".*web, 192/, () => trio.judge({ served: 'www', under: ['kill'] })],
  ['unknown-name', /"pc".*host/, () => trio.judge({ succeeds: 'pc# true', under: ['kill'] })],
  ['unknown-name', /"bob".*root.*hacluster/, () => trio.run('node1', 'true', { user: 'bob' })],
  ['unknown-name', /"vip".*fence_/, () => trio.judge({ fencedBy: 'vip', under: ['freeze'] })],
  ['invalid-input', /power-off/, () => trio.judge({ served: 'web', under: ['off' as never] })],
  ['invalid-input', /under/, () => trio.judge({ served: 'web' })],
  ['invalid-input', /power, cable/, () => trio.inject({ kind: 'fire' as never })],
  ['invalid-input', /"timeout".*timeoutSeconds/, () => trio.run('node1', 'true', { timeout: 1 } as never)],
  ['invalid-input', /seconds must be/, () => trio.wait(Number.NaN)],
  ['invalid-input', /exactly one/, () => Cluster.create({ world: 'ready', site: '' })],
  ['invalid-input', /^site:2: /, () => Cluster.create({ site: 'machines: [{name: a}]\ndomian: b' })],
  ['invalid-input', /can't read the saved world/, () => Cluster.create({ saved: new Uint8Array(3) })],
  ['invalid-input', /CIB/, () => Cluster.create({ files: {} })],
  ['not-possible', /No such file/, () => trio.readFile('node1', '/missing')],
  ['not-possible', /not a regular file/, () => trio.writeFile('node1', '/proc/sysrq-trigger', 'c')],
  ['not-possible', /no cluster/, async () => (await Cluster.create({ world: 'empty' })).stress()],
])('a call is refused as %s: %s', async (code, message, call) => {
  const error = await call().catch((thrown) => thrown);

  expect(error).toBeInstanceOf(ClusterError);
  expect(error).toMatchObject({ code, message: expect.stringMatching(message) });
});
