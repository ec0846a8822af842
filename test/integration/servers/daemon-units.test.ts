// The built-in daemons obey their units and files. test/recordings/daemons has the real ones' reloads.
import { basename } from 'node:path/posix';
import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { catalogue } from '../../../src/machine/packages/catalogue';
import { canSpawn } from '../../../src/machine/systemd/daemon-settings';
import { behaviourFor } from '../../../src/machine/systemd/stages';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { INSTALL, machinesOf } from '../machines';

const HTTPD = '/etc/httpd/conf/httpd.conf';
const HAPROXY = '/etc/haproxy/haproxy.cfg';
const NGINX = '/etc/nginx/conf.d/own.conf';
const POSTGRESQL = '/var/lib/pgsql/data/postgresql.conf';

const VRRP_INSTANCE = `vrrp_instance web {
  interface eth1
  virtual_router_id 51
  virtual_ipaddress {
    192.168.90.201/24
  }
}`;

const packagedUnits = () =>
  [...catalogue.values()].flatMap(({ name, files = [] }) =>
    files
      .filter(({ path }) => /\/system\/[^/]+\.service$/.test(path))
      .map(({ path, content = '' }) => ({ of: name, unit: basename(path, '.service'), content })),
  );

const dropIn = (unit: string, lines: string) =>
  `mkdir -p /run/systemd/system/${unit}.service.d; printf '[Service]\\n${lines}\\n' > /run/systemd/system/${unit}.service.d/own.conf; systemctl daemon-reload`;

let installed: World;

beforeAll(async () => {
  const { run, simulation } = machinesOf(await startWorld('san', 1));
  await run('node1', 'dnf -qy install centos-release-openstack-zed elrepo-release epel-release');

  // MySQL's server conflicts with MariaDB's.
  const packages = new Set(packagedUnits().flatMap(({ of }) => (of === 'mysql-server' ? [] : of)));
  await run('node1', `${INSTALL} kmod-drbd9x ${[...packages].join(' ')}`);
  await run(
    'node1',
    `postgresql-setup --initdb; mpathconf --enable; echo '${VRRP_INSTANCE}' > /etc/keepalived/keepalived.conf
    echo 'resource r0 { device /dev/drbd0; disk /dev/sdb; meta-disk internal;
      on node1.example.com { address 192.168.90.110:7788; } on node2.example.com { address 192.168.90.120:7788; }
    }' > /etc/drbd.d/r0.res; drbdadm create-md r0`,
  );
  installed = simulation.world;
}, 300_000);

describe('a reload with a broken file', () => {
  type Breakage = [unit: string, file: string, outcome: 'refused' | 'ends' | 'fails' | 'goes on', line?: string];

  const ON_CENTOS: Breakage[] = [
    ['NetworkManager', '/etc/NetworkManager/NetworkManager.conf', 'goes on'],
    ['crond', '/etc/crontab', 'goes on'],
    ['drbd', '/etc/drbd.d/r0.res', 'refused'],
    ['firewalld', '/etc/firewalld/zones/public.xml', 'goes on'],
    ['haproxy', HAPROXY, 'refused'],
    ['httpd', HTTPD, 'refused'],
    ['httpd', HTTPD, 'ends', 'Listen 192.168.90.222:81'],
    ['iptables', '/etc/sysconfig/iptables', 'refused'],
    ['iscsi', '/etc/iscsi/iscsid.conf', 'goes on'],
    ['keepalived', '/etc/keepalived/keepalived.conf', 'fails', 'vrrp_instance a {\n interface none\n}'],
    ['libvirtd', '/etc/libvirt/libvirtd.conf', 'goes on'],
    ['multipathd', '/etc/multipath.conf', 'goes on'],
    ['nfs-server', '/etc/exports', 'goes on'],
    ['nftables', '/etc/sysconfig/nftables.conf', 'refused'],
    ['nginx', NGINX, 'refused'],
    ['php-fpm', '/etc/php-fpm.d/www.conf', 'ends', 'user = missing'],
    ['postfix', '/etc/postfix/main.cf', 'refused'],
    ['postgresql', POSTGRESQL, 'goes on'],
    ['rsyslog', '/etc/rsyslog.conf', 'goes on'],
    ['sshd', '/etc/ssh/sshd_config', 'ends'],
    ['virtualbmc', '/etc/virtualbmc/virtualbmc.conf', 'goes on'],
  ];
  const ON_DEBIAN: Breakage[] = [
    ['apache2', '/etc/apache2/apache2.conf', 'refused'],
    ['nginx', NGINX, 'refused'],
    ['ssh', '/etc/ssh/sshd_config', 'refused'],
  ];

  async function expectOutcome(
    world: World,
    [unit, file, outcome, line = 'nonsense here now']: Breakage,
    node = 'node1',
  ) {
    const { run, attempt } = machinesOf(world);
    await run(node, `systemctl start ${unit} && systemctl reload ${unit} && sleep 2 && systemctl is-active ${unit}`);
    await run(node, `mkdir -p $(dirname ${file}); echo '${line}' >> ${file}`);

    const reload = await attempt(node, `systemctl reload ${unit}`);
    const state = await attempt(node, `sleep 2; systemctl is-active ${unit}`);
    expect(reload.status).toBe(outcome === 'refused' || outcome === 'fails' ? 1 : 0);
    expect(state.stdout === 'active\n').toBe(outcome === 'refused' || outcome === 'goes on');
  }

  test('is tried with every packaged unit that can reload', () => {
    const reloadable = packagedUnits().filter(({ content }) => content.includes('ExecReload='));
    expect(new Set(ON_CENTOS.map(([unit]) => unit))).toEqual(new Set(reloadable.map(({ unit }) => unit)));
  });

  test.each(ON_CENTOS)('%s, %s: %s', (...breakage) => expectOutcome(installed, breakage));

  test.each(ON_DEBIAN)('Debian: %s, %s: %s', async (...breakage) => expectOutcome(await startOf('alone'), breakage));

  test("Debian: PostgreSQL's is refused", async () => {
    const file = '/etc/postgresql/15/main/postgresql.conf';
    await expectOutcome(await startOf('hosts'), ['postgresql@15-main', file, 'refused'], 'node4');
  });
});

describe('a drop-in', () => {
  const daemons = () =>
    packagedUnits()
      .map(({ unit }) => `${unit}.service`)
      .filter((unit) => behaviourFor(installed.machines.node1!, unit));

  test('is not needed for any daemon to be spawned', async () => {
    for (const { machines } of [installed, await startOf('alone'), await startOf('hosts')]) {
      const units = [...daemons(), 'apache2.service', 'chrony.service', 'cron.service', 'ssh.service'];
      for (const machine of Object.values(machines))
        expect(units.filter((unit) => !canSpawn(machine, unit))).toEqual([]);
    }
  });

  test('is the only reason to report an argument or a variable', async () => {
    const { attempt } = machinesOf(installed);
    const units = daemons().filter((unit) => !/@|emergency/.test(unit));
    expect(units.length).toBeGreaterThan(30);

    const { stdout } = await attempt(
      'node1',
      `for u in ${units.join(' ')}; do systemctl start $u; done; journalctl -t quorate`,
    );
    expect(stdout).not.toMatch(/ of \S+\.service/);
  });

  test.each([
    ['httpd', 'User=missing', 'status=217/USER'],
    ['nginx', 'WorkingDirectory=/missing', 'status=200/CHDIR'],
    ['mariadb', 'ExecStartPre=/bin/false', 'status=1/FAILURE'],
    ['httpd', 'Environment="OPTIONS=-f /missing"', 'Could not open configuration file /missing'],
    ['haproxy', 'Environment=CONFIG=/missing', 'Cannot open configuration file/directory /missing'],
    ['nginx', 'ExecStart=\\nExecStart=/usr/sbin/nginx -c /missing', 'open() "/missing" failed'],
    ['httpd', 'User=apache', 'User=apache of httpd.service is not simulated'],
    ['postgresql', 'Environment=PGPORT=5433', 'PGPORT in the environment of postgresql.service is not simulated'],
    ['sshd', 'Environment="OPTIONS=-p 2222"', "'-p 2222' on the command line of sshd.service is not simulated"],
  ])('of %s with %s counts', async (unit, lines, message) => {
    const { run } = machinesOf(installed);
    expect(await run('node1', `${dropIn(unit, lines)}; systemctl restart ${unit}; journalctl -n 40`)).toContain(
      message,
    );
  });

  test('can replace the reload', async () => {
    const { run } = machinesOf(installed);
    await run('node1', `${dropIn('httpd', 'ExecReload=\\nExecReload=/bin/true')}; systemctl start httpd`);
    expect(await run('node1', `echo Listen 81 >> ${HTTPD}; systemctl reload httpd; ss -ltn`)).not.toContain(':81 ');
  });
});

describe.each([
  ['chronyd', '/etc/chrony.conf', 'maxdistance 3', 'maxdistanse 3'],
  ['haproxy', HAPROXY, 'global\n tune.bufsize 32768', 'global\n tune.bufsise 32768'],
  ['haproxy', HAPROXY, 'timeout connect 5s', 'timeout conect 5s'],
  ['haproxy', HAPROXY, 'option http-no-delay', 'option http-no-dely'],
  ['haproxy', HAPROXY, 'backend twin', 'backend twin\nbackend twin'],
  ['httpd', '/etc/httpd/conf.d/own.conf', 'Options +ExecCGI -Indexes', 'Options ExecCGI -Indexes'],
  ['nginx', NGINX, 'root /twin;', 'root /twin; root /twin;'],
  ['mariadb', '/etc/my.cnf', '[mysqld]\nskip-innodb-doublewrite\nkey_buffer=8M', '[mysqld]\ninnodb_bufer_pool_size=1G'],
  ['nginx', NGINX, 'client_max_body_size 1m;', 'client_max_body_sise 1m;'],
  ['nginx', NGINX, 'gzip on; etag off;', 'gzip on etag off;'],
  ['postfix', '/etc/postfix/main.cf', 'myorigin = a', 'myorigin a'],
  ['postgresql', POSTGRESQL, 'huge_pages = off', 'max_conections = 10'],
  ['sshd', '/etc/ssh/sshd_config', 'GSSAPIKeyExchange no', 'GSSAPIKeyExchang no'],
])('%s, %s', (unit, file, right, wrong) => {
  const restart = `systemctl restart ${unit}`;

  test(`takes ${JSON.stringify(right)}`, async () => {
    await machinesOf(installed).run('node1', `echo '${right}' >> ${file} && ${restart}`);
  });

  test(`refuses ${JSON.stringify(wrong)}`, async () => {
    const { run, refusal } = machinesOf(installed);
    await run('node1', `echo '${wrong}' >> ${file}`);

    expect(await refusal('node1', restart)).toContain(`Job for ${unit}.service failed`);
  });
});
