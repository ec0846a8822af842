// The expectations come from docs/reference/checks.md.
import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import { startWorld } from '../worlds/worlds';
import { failureOf } from './checks';
import { tinyLab, typed } from './testing';

const NETWORK = '192.168.90.0/24';
const PASSES = /^$/;

const pair = await startWorld('after-practice-pair', 1);

async function reasonOf(check: object, world: World): Promise<string> {
  const [goal] = tinyLab([{ checks: [check] }]).goals;
  return (await failureOf(goal!.checks[0]!, world))?.reason.en ?? '';
}

const rule = (source: string, action = 'accept') =>
  `--add-rich-rule='rule family=ipv4 source address=${source} port port=81 protocol=tcp ${action}'`;

test.each([
  [[rule(NETWORK)], PASSES],
  [[rule('192.168.90.0/25'), rule('192.168.90.128/25')], PASSES],
  [[rule('192.168.90.0/25')], /90.254 can't connect/],
  [[rule(NETWORK), rule('192.168.90.77', 'reject')], /90.77 can't connect/],
  [[rule('192.168.90.0/23')], /91.1 can connect/],
  [[rule(NETWORK), rule('10.1.2.3')], /10.1.2.3 can connect/],
  [['--add-port=81/tcp'], /is outside/],
])('admits tries a network and its outside after %j', async (options, reason) => {
  const world = await typed(pair, `firewall-cmd ${options.join(' ')} && firewall-cmd --runtime-to-permanent`);

  expect(await reasonOf({ admits: { machine: 'node1', from: NETWORK, port: 81, only: true } }, world)).toMatch(reason);
});

const server = await typed(pair, 'dnf -y install nfs-utils && mkdir /srv/share && systemctl start nfs-server');

test.each([
  ['/srv/share 192.168.90.0/255.255.255.0(rw)', PASSES],
  ['/srv/share 192.168.90.0/25(rw) 192.168.90.128/25(rw)', PASSES],
  ['/srv/share 192.168.90.0/25(rw)', /not exported to all of .* For example, 192.168.90.254/],
  [`/srv/share ${NETWORK}(rw) 192.168.90.77(ro)`, /read-only for 192.168.90.77/],
  ['/srv/share *(rw)', /exported to \*, which admits clients outside/],
  [`/srv/share ${NETWORK}(rw)\n/srv 10.1.2.3(ro)`, /srv is exported to 10.1.2.3, which/],
  [`/srv ${NETWORK}(rw)`, /doesn't export/],
])('exports judges %j', async (table, reason) => {
  const world = await typed(server, `echo '${table}' > /etc/exports && exportfs -r`);
  const exports = { machine: 'node1', directory: '/srv/share', to: NETWORK, writable: true };

  expect(await reasonOf({ exports }, world)).toMatch(reason);
});

test.each([
  ['pcs constraint location web avoids node2', PASSES],
  ['pcs constraint location web avoids node2=50', PASSES],
  ['pcs constraint location web prefers node1', /also ran on node2/],
  ['pcs node standby node2', /unknown/],
])('takesOver tries the other nodes after %s', async (command, reason) => {
  const takesOver = { resource: 'web', on: ['node1'], only: true };

  expect(await reasonOf({ takesOver }, await typed(pair, command))).toMatch(reason);
});

const database = await typed(
  pair,
  'dnf -y install mariadb-server && pcs resource create db systemd:mariadb.service --group web --force --wait',
);

test.each([
  ['firewall-cmd --add-service=mysql', PASSES],
  ['true', /db was tried from.*3306/],
  ['pcs resource group remove web db', /No virtual IP/],
])('reachable tries the second server of a group after %s', async (command, reason) => {
  expect(await reasonOf({ reachable: 'db' }, await typed(database, command))).toMatch(reason);
});

test.each(['everyone', '10.0.0.0/33', 'fd00::/64'])('%s is refused as a network', (to) => {
  expect(() => tinyLab([{ checks: [{ exports: { machine: 'node1', directory: '/srv', to } }] }])).toThrow(/IPv4/);
});
