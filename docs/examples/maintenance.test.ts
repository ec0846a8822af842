import { Cluster } from 'quorate';
import { expect, test } from 'vitest';

const ADDRESS = '192.168.90.200';
const TIMEOUT_MS = 120_000;

// Three nodes with fencing, and a web site on node1. Each test works on a fork of its own.
const production = await Cluster.create({ world: 'after-practice-trio' });

async function mustRun(cluster: Cluster, machine: string, command: string): Promise<string> {
  const { stdout, stderr, exitCode } = await cluster.run(machine, command);
  expect(exitCode, `${machine}# ${command}\n${stderr}`).toBe(0);
  return stdout;
}

/** The procedure under test. It yields after each step. */
async function* rollingReboot(cluster: Cluster) {
  for (const node of ['node1', 'node2', 'node3']) {
    yield mustRun(cluster, node, `pcs node standby ${node} --wait`);
    yield mustRun(cluster, 'host', `virsh reboot ${node}`);
    yield cluster.wait(120);
    yield mustRun(cluster, node, `pcs node unstandby ${node} --wait`);
  }
}

test('the site answers after each step of a rolling reboot', { timeout: TIMEOUT_MS }, async () => {
  const cluster = await production.fork();

  for await (const _step of rollingReboot(cluster)) await mustRun(cluster, 'host', `curl -fsS ${ADDRESS}`);

  const { nodes } = await cluster.status();
  const ready = { state: 'online', standby: false };
  expect(nodes).toMatchObject({ node1: ready, node2: ready, node3: ready });

  const { verdict, text } = await cluster.judge({ served: ADDRESS, under: ['power-off'], within: 60 });
  expect(verdict, text).toBe('kept');
});

test('a cluster that is left in maintenance mode does not fail over', { timeout: TIMEOUT_MS }, async () => {
  const cluster = await production.fork();
  await mustRun(cluster, 'node1', 'pcs property set maintenance-mode=true');

  await cluster.inject({ kind: 'power', machine: 'node1', action: 'off' });
  await cluster.wait(120);

  expect((await cluster.run('host', `curl -fsS ${ADDRESS}`)).exitCode).not.toBe(0);
});
