import { expect, test } from 'vitest';
import { networkLab } from '../network-lab';

const write = (path: string, text: string) => `cat > ${path} <<'END'\n${text}\nEND\n`;
const FOUR = 'for i in 1 2 3 4; do curl -s 192.168.90.77; done | xargs';

/** Web servers on node3 and node4, and a package on node1. */
async function backends(name: string) {
  const lab = await networkLab('cluster');
  for (const node of ['node3', 'node4'])
    await lab.run(
      node,
      `dnf -yq install httpd; echo ${node} > /var/www/html/index.html; systemctl start httpd; firewall-cmd --add-service=http`,
    );
  await lab.run('node1', `dnf -yq install ${name}; firewall-cmd --add-service=http`);
  return lab;
}

test('HAProxy binds a virtual IP only with nonlocal bind, balances, and follows its health checks', async () => {
  const { run } = await backends('haproxy');
  const config = `defaults
 mode http
frontend web
 bind 192.168.90.77:80
 stats uri /stats
 default_backend pool
backend pool
 option httpchk GET /index.html
 server a node3:80 check
 server b node4:80 check`;
  expect(
    await run('node1', `${write('/etc/haproxy/haproxy.cfg', config)}systemctl start haproxy; journalctl -u haproxy`),
  ).toContain('cannot bind socket (Cannot assign requested address) [192.168.90.77:80]');
  await run(
    'node1',
    'sysctl -w net.ipv4.ip_nonlocal_bind=1; systemctl start haproxy; ip a add 192.168.90.77/24 dev eth1',
  );
  expect(await run('node2', FOUR)).toBe('node3 node4 node3 node4\n');
  await run('node3', 'mv /var/www/html/index.html /root; sleep 8');
  expect(await run('node2', FOUR)).toBe('node4 node4 node4 node4\n');
  expect(await run('node2', 'curl -s 192.168.90.77/stats')).toContain('<td>a</td><td>DOWN</td>');
  await run('node4', 'systemctl stop httpd; sleep 8');
  expect(await run('node2', FOUR)).toContain('503 Service Unavailable');
  await run('node3', 'mv /root/index.html /var/www/html; sleep 6');
  expect(await run('node2', FOUR)).toBe('node3 node3 node3 node3\n');
  await run('node1', 'systemctl stop haproxy');
  expect(await run('node2', 'curl -sS 192.168.90.77')).toContain('Connection refused');
});

test('nginx proxies to an upstream once SELinux allows it, and skips a dead member', async () => {
  const { run } = await backends('nginx');
  const site =
    'upstream pool { server node3 weight=3; server node4; }\nserver { listen 80; location / { proxy_pass http://pool; } }';
  await run(
    'node1',
    `systemctl start nginx; ip a add 192.168.90.77/24 dev eth1\n${write('/etc/nginx/conf.d/pool.conf', site)}`,
  );
  expect(await run('node2', FOUR)).toContain('nginx is working');
  await run('node1', 'nginx -s reload');
  expect(await run('node2', FOUR)).toContain('502 Bad Gateway');
  await run('node1', 'setsebool httpd_can_network_connect on');
  expect(await run('node2', FOUR)).toBe('node3 node4 node3 node3\n');
  await run('node3', 'systemctl stop httpd');
  expect(await run('node2', FOUR)).toBe('node4 node4 node4 node4\n');
});

test('the nginx agent restarts a killed server, and moves it', async () => {
  const { run } = await networkLab('cluster');
  for (const node of ['node1', 'node2'])
    await run(
      node,
      `dnf -yq install nginx; firewall-cmd --add-service=http; echo ${node} > /usr/share/nginx/html/index.html`,
    );
  await run(
    'node1',
    'pcs resource create ip IPaddr2 ip=192.168.90.77 --group g; pcs resource create web ocf:heartbeat:nginx --group g --wait',
  );
  expect(await run('node1', 'pkill -9 nginx; curl -s 192.168.90.77; echo $?; sleep 30; curl -s 192.168.90.77')).toBe(
    '7\nnode1\n',
  );
  expect(await run('node1', 'pcs node standby --wait &>/dev/null; curl -s 192.168.90.77; pgrep -c nginx')).toBe(
    'node2\n0\n',
  );
});

test.each([
  ['haproxy -c -f', 'defaults\n foo 1', "parsing [/root/c:2] : unknown keyword 'foo' in 'defaults' section"],
  [
    'haproxy -c -f',
    'frontend a\n bind :80\n default_backend x',
    "Proxy 'a': unable to find required default_backend: 'x'.",
  ],
  ['haproxy -c -f', 'listen a\n bind :80\n cookie ID insert', 'cookie ID in /root/c is not simulated'],
  ['nginx -t -c', 'events {} http { listen 80; }', '"listen" directive is not allowed here in /root/c:1'],
  ['nginx -t -c', 'events {} http { server { root a b; } }', 'invalid number of arguments in "root" directive'],
  ['nginx -t -c', 'events {', 'unexpected end of file, expecting "}" in /root/c:2'],
  ['nginx -t -c', 'events {} http { server { rewrite a b; } }', 'the directive rewrite in /root/c:1 is not simulated'],
])('%s on %j', async (command, config, message) => {
  const { run } = await networkLab('ready');
  expect(await run('node1', `dnf -yq install haproxy nginx\n${write('/root/c', config)}${command} /root/c`)).toContain(
    message,
  );
});
