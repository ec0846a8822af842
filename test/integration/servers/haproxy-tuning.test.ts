// Debian 12's `haproxy -c` was run on each of these lines.
import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

const REST = 'defaults\\n timeout client 5s\\nlisten a\\n bind :80\\n';

let machines: ReturnType<typeof machinesOf>;

beforeAll(async () => {
  machines = machinesOf(await startWorld('ready', 1));
  await machines.run('node1', 'dnf -qy install haproxy');
}, 60_000);

const check = (line: string) =>
  machines.attempt('node1', `printf 'global\\n ${line}\\n${REST}' > /tmp/t.cfg; haproxy -c -f /tmp/t.cfg`);

test.each([
  'tune.ssl.default-dh-param 2048',
  'tune.bufsize 32768',
  'ssl-default-bind-ciphers PROFILE=SYSTEM',
  'ssl-default-bind-options ssl-min-ver TLSv1.2 no-tls-tickets',
])('%s is valid, as for the real one', async (line) => {
  expect(await check(line)).toMatchObject({ status: 0, stdout: 'Configuration file is valid\n', stderr: '' });
});

test.each([
  'tune.ssl.default-dh-param 512',
  'tune.bufsize 16k',
  'tune.http.maxhdr 0',
  'tune.quic.retry-threshold 5',
  'ssl-server-verify maybe',
  'ssl-default-bind-options ssl-min-ver TLSv9',
  'ssl-default-bind-ciphers a b',
  'crt-base',
])('%s, which fails the real check, is not called valid', async (line) => {
  const { stdout, stderr } = await check(line);

  expect(stdout).toBe('');
  expect(stderr).toContain(`checking the value of ${line.split(' ')[0]} in /tmp/t.cfg is not simulated`);
});
