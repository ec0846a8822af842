import { expect, test } from 'vitest';
import { install, trio } from '../trio';

const TRACES = '/var/lib/heartbeat/trace_ra';

async function withResource(definition: string, preparation = 'true') {
  const cluster = await trio();
  await cluster.sh(`pcs node standby node2 node3; ${preparation}`);
  await cluster.sh(`pcs resource create a ${definition} --disabled; sleep 3`);
  const debug = async (action: string) =>
    (await cluster.attempt('node1', `pcs resource debug-${action} a --full`)).stdout;
  return { ...cluster, debug };
}

test('the trace of IPaddr2 follows the interface, and is shown only when asked for', async () => {
  const { sh, debug } = await withResource('IPaddr2 ip=192.168.90.60');

  const stopped = await debug('monitor');
  expect(stopped).toMatch(/^\+ \[quorate\] interface \w+: up, addresses 192.168.90.110\/24/m);
  expect(stopped).not.toContain('192.168.90.60/24');
  expect(stopped).toContain('+ [quorate] exit 7');

  expect(await debug('start')).toContain('add address 192.168.90.60/24');
  expect(await sh('crm_resource --force-check -r a -V')).toMatch(/interface .*192.168.90.60\/24/);
  expect(await sh('pcs resource debug-monitor a')).not.toContain('quorate');
});

test('the trace of apache shows which check has failed', async () => {
  const { sh, debug } = await withResource('apache', 'dnf -qy install httpd');
  expect(await debug('monitor')).toMatch(/look at \S+\.pid: missing/);

  await debug('start');
  const running = await debug('monitor');
  expect(running).toMatch(/\.pid: file, holds (\d+)\n.*process \1: running.*port 80: connected\n.*fetch \/: HTTP/s);

  await sh('pkill -9 httpd; sleep 1');
  const killed = await debug('monitor');
  expect(killed).toMatch(/process \d+: not running/);
  expect(killed).not.toContain('fetch');
});

test('an agent that runs commands shows them, also when it exits early', async () => {
  const { sh, debug } = await withResource('symlink link=/srv/a target=/etc');
  expect(await debug('start')).toMatch(/look at \/srv\/a: missing\n.*run ln -sv \/etc \/srv\/a\n.*: 0\n.*exit 0/s);

  await sh('rm /srv/a; ln -s /tmp /srv/a');
  expect(await debug('monitor')).toMatch(/look at \/srv\/a: link to \/tmp\n.*exit 5/s);
});

test('trace_ra writes the checks under the cluster', async () => {
  const { sh } = await withResource('symlink link=/srv/a target=/etc trace_ra=1');
  await sh('pcs resource enable a --wait');

  expect(await sh(`cat ${TRACES}/symlink/a.start.*`)).toMatch(/OCF_RESKEY_link=\/srv\/a\n.*run ln -sv.*exit 0\n$/s);
});

test('an action that times out leaves its trace', async () => {
  const { sh } = await withResource('Delay startdelay=60 stopdelay=0 trace_ra=1 op start timeout=5s');
  await sh('pcs resource enable a; sleep 15');

  expect(await sh(`cat ${TRACES}/Delay/a.start.*`)).toMatch(/parameter startdelay: 60\n(?!.*exit)/s);
});

test("an administrator's script gets the shell's trace", async () => {
  const path = '/usr/lib/ocf/resource.d/own/Agent';
  const script = install(path, '. /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs\ntest -e /run/up || exit 7');
  const { debug } = await withResource('ocf:own:Agent --force', script);

  expect(await debug('monitor')).toContain('+ test -e /run/up');
});
