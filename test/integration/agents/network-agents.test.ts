import { expect, test } from 'vitest';
import { networkLab } from '../network-lab';

/** The cluster with node2 in standby, so that everything runs on node1. */
async function oneNode() {
  const lab = await networkLab('cluster');
  await lab.run('node1', 'pcs node standby node2.example.com');
  return lab;
}

test.each([
  ['IPaddr ip=192.168.90.60', '', 'ip -br a | grep -c 90.60/24', '1\n', '0\n'],
  [
    'IPaddr2 ip=192.168.90.60 unique_clone_address=true clone globally-unique=true clone-max=2 clone-node-max=2',
    '',
    "ip -br a | grep -o '90.6./' | sort",
    '90.60/\n90.61/\n',
    '',
  ],
  ['Route destination=10.9.0.0/16 gateway=192.168.90.1', '', 'ip route | grep -c ^10.9.0.0/16', '1\n', '0\n'],
  [
    'IPsrcaddr ipaddress=192.168.90.60',
    'ip a add 192.168.90.60/24 dev eth1',
    "ip route get 192.168.90.130 | grep -o 'src [0-9.]*'",
    'src 192.168.90.60\n',
    'src 192.168.90.110\n',
  ],
  [
    'symlink link=/etc/app target=/srv/app backup_suffix=.own',
    'echo own > /etc/app; echo shared > /srv/app',
    'cat /etc/app',
    'shared\n',
    'own\n',
  ],
  ['portblock protocol=tcp portno=3260 action=block', '', 'iptables -S | grep -c "3260 -j DROP"', '1\n', '0\n'],
  [
    'anything binfile=/usr/bin/sleep cmdline_options=9999 user=nobody workdir=/',
    '',
    "pgrep -cu nobody -f 'sleep 9999'",
    '1\n',
    '0\n',
  ],
  [
    'MailTo email=root subject=Shop',
    'dnf -yq install postfix s-nail; systemctl start postfix',
    "sleep 5; grep -c '^Subject: Shop' /var/mail/root",
    '1\n',
    '2\n',
  ],
  [
    'lsb:app',
    `dnf -yq install chkconfig; printf '#!/bin/sh\\ncase $1 in start) touch /run/app;; stop) rm -f /run/app;; status) test -e /run/app || exit 3;; esac\\n' > /etc/init.d/app; chmod +x /etc/init.d/app`,
    'ls /run | grep -cx app',
    '1\n',
    '0\n',
  ],
])('%s starts, passes its monitor and stops', async (resource, setUp, look, started, stopped) => {
  const { run } = await oneNode();
  await run('node1', `${setUp}\npcs resource create r ${resource}; sleep 90`);
  expect(await run('node1', look)).toBe(started);
  expect(await run('node1', 'pcs resource failcount show r node=node1.example.com')).toContain('No failcounts');
  await run('node1', 'pcs resource disable r --wait');
  expect(await run('node1', look)).toBe(stopped);
});

test('a pair of portblock resources leaves the port open', async () => {
  const { run } = await oneNode();
  const create = (action: string) =>
    `pcs resource create ${action} portblock protocol=tcp portno=22 action=${action} --group g`;
  await run('node1', `${create('block')}; ${create('unblock')}; sleep 60`);
  expect(await run('node1', 'iptables -S | grep -c DROP; pcs resource | grep -c Started')).toBe('0\n2\n');
  expect(await run('node1', 'pcs resource disable unblock; sleep 5; iptables -S | grep -c DROP')).toBe('1\n');
});

test('anything restarts a program that was killed', async () => {
  const { run } = await oneNode();
  await run(
    'node1',
    'pcs resource create r anything binfile=/usr/bin/sleep cmdline_options=9999 --wait; kill -9 $(cat /run/anything_r.pid); sleep 30',
  );
  expect(await run('node1', "pcs resource failcount show r; pgrep -cf '^/usr/bin/sleep 9999'")).toMatch(
    /example.com: 1\n1\n$/,
  );
});

test('ethmonitor moves a resource away from a dead link after its retries, and reports the link back', async () => {
  const { run } = await networkLab('cluster');
  await run(
    'node1',
    `pcs resource create wire ethmonitor interface=eth0 clone; pcs resource create a ocf:pacemaker:Dummy
     pcs constraint location a rule score=-INFINITY ethmonitor-eth0 ne 1; pcs constraint location a prefers node1.example.com=50
     sleep 30; ip link set eth0 down; sleep 30`,
  );
  expect(await run('node1', 'crm_resource -Wr a')).toContain('node1');
  expect(await run('node1', 'sleep 40; crm_resource -Wr a')).toContain('node2');
  expect(await run('node1', 'ip link set eth0 up; sleep 30; crm_resource -Wr a')).toContain('node1');
});
