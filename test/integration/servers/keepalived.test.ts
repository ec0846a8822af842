import { expect, test } from 'vitest';
import { observe } from '../../../src/analysis/judge/observe';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import { validateWorld } from '../../../src/simulation/validation/validate-world';

const CONFIG = '/etc/keepalived/keepalived.conf';
const ASK = 'sleep 9; curl -sm 2 192.168.90.200';
const CHECK = `printf '#!/bin/bash\\nif [ $(ps -C httpd --no-header | wc -l) -eq 0 ]; then %s; fi\\n'`;

async function pair() {
  const simulation = Simulation.ofFork(await startWorld('after-keepalived', 1));
  const run = async (machine: string, command: string) =>
    (await simulation.command(machine, `exec 2>&1\n${command}`)).stdout;
  const track = (block: string, list: string) =>
    run('node1', `sed -i -e '1i ${block}' -e '/priority/a ${list}' ${CONFIG}; systemctl reload keepalived; sleep 10`);
  return { simulation, run, track };
}

test('a tracked process moves the address away and back', async () => {
  const { run, track } = await pair();
  await track('vrrp_track_process web { process httpd }', 'track_process { web }');
  expect(await run('node1', `systemctl stop httpd; ${ASK}`)).toBe('node2\n');
  expect(await run('node1', `systemctl start httpd; ${ASK}`)).toBe('node1\n');
});

test.each(['exit 1', 'systemctl stop keepalived', 'killall keepalived'])(
  'an idle script wakes in time, also in a saved world: %s',
  async (reaction) => {
    const { simulation, run, track } = await pair();
    await run('node1', `${CHECK} '${reaction}' > /root/check; chmod +x /root/check`);
    await track('vrrp_script web { script /root/check }', 'track_script { web }');
    const { sequence, now } = simulation.world;
    await simulation.runtime.run(now + 600_000);
    expect(simulation.world.sequence - sequence).toBeLessThan(200);
    const saved = JSON.parse(JSON.stringify(simulation.world));
    validateWorld(saved);
    const { stdout } = await Simulation.ofFork(saved).command('node1', `${ASK}; systemctl stop httpd; ${ASK}`);
    expect(stdout).toBe('node1\nnode2\n');
  },
);

test('the judge sees two masters, and a master without its server', async () => {
  const { simulation, run } = await pair();
  await run('node2', 'firewall-cmd --remove-protocol=vrrp; sleep 5');
  const split = observe(simulation.world);
  expect(split.addresses).toMatchObject([{ holders: ['node1', 'node2'], isUp: true }]);
  await run('node2', 'firewall-cmd --add-protocol=112; sleep 2');
  await run('node1', 'systemctl stop httpd');
  expect(observe(simulation.world, split).addresses).toMatchObject([{ holders: ['node1'], isUp: false }]);
});

test.each([
  [2, false],
  [70, true],
])('with %i percent of the advertisements lost, the backup takes over: %s', async (loss, takesOver) => {
  const { simulation, run } = await pair();
  const log = 'journalctl -u keepalived --since -1min';
  await run('node2', 'sleep 60');
  simulation.runtime.transact((world) => injectFault(world, { kind: 'link', from: 'node1', to: 'node2', loss }));
  expect((await run('node2', `sleep 60; ${log}`)).includes('Entering MASTER STATE')).toBe(takesOver);
});

test('the judge accepts the page of the node that takes over', async () => {
  const { simulation, run } = await pair();
  const before = observe(simulation.world);
  await run('node1', 'systemctl stop keepalived; sleep 2');
  expect(observe(simulation.world, before).addresses).toMatchObject([{ holders: ['node2'], problem: null }]);
});

test('LVS is reported as not simulated, and VRRP goes on', async () => {
  const { run } = await pair();
  await run(
    'node1',
    `echo 'virtual_server 192.168.90.200 80 { real_server 192.168.90.130 80 { weight 1 } }' >> ${CONFIG}`,
  );
  const notice = `virtual_server in ${CONFIG} is not simulated\n`;
  expect(await run('node1', 'keepalived -t')).toBe(`keepalived: ${notice}`);
  expect(await run('node1', `systemctl restart keepalived; journalctl -o cat -t quorate; ${ASK}`)).toBe(
    `${notice}node1\n`,
  );
});

test('a reload with a missing interface ends keepalived, which leaves its address behind', async () => {
  const { run } = await pair();
  await run('node1', `sed -i s/eth1/ens33/ ${CONFIG}; systemctl reload keepalived`);
  expect(await run('node1', 'sleep 9; systemctl is-active keepalived; pgrep keepalived')).toBe('failed\n');

  // The backup takes over, so both have it, as in the row mistake-reloaded of the table of edits.
  for (const node of ['node1', 'node2']) expect(await run(node, 'ip -br address')).toContain('192.168.90.200/');
});
