import { beforeAll, describe, expect, test } from 'vitest';
import { diagnose } from '../../../src/analysis/diagnosis/index';
import { ask } from '../../../src/analysis/judge/request';
import { withLabelEnforcement } from '../../../src/kernel/label-enforcement';
import { readLab } from '../../../src/lab/format/read-lab';
import { labRevision } from '../../../src/lab/format/revision';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { played } from '../analysis/diagnosis/testing';

const PAGE = '/var/www/html/index.html';
const STATUS = 'curl -so /dev/null -w "%{http_code}" localhost/index.html';
const CONTEXT = 'context=system_u:object_r:httpd_sys_content_t:s0';

/** httpd runs on node1 and node2. node1 has mounted a new shared volume with a page. */
let fresh: World;

beforeAll(async () => {
  const servers =
    'dnf -y install httpd mariadb-server policycoreutils-python-utils; systemctl start httpd; firewall-cmd --add-service=http';
  fresh = await played(
    await startWorld('san', 1),
    `node1# ${servers}`,
    `node2# ${servers}`,
    `node1# mkfs.xfs /dev/sdb; mount /dev/sdb /var/www/html; echo hello > ${PAGE}`,
  );
}, 120_000);

/** What the last of some commands prints. Each is `MACHINE# COMMAND`, or runs on node1. */
async function printed(world: World, ...lines: string[]): Promise<string> {
  const simulation = Simulation.ofFork(world);
  let text = '';
  for (const line of lines) {
    const [, machine = 'node1', command = ''] = /^(?:(node\d)# )?(.*)/s.exec(line) ?? [];
    const { stdout, stderr } = await simulation.command(machine, command);
    text = stdout + stderr;
  }
  return text.trim();
}

describe('httpd on a new volume', () => {
  const remount = (options: string) => `umount /var/www/html; mount -o ${options} /dev/sdb /var/www/html`;
  const restore = 'restorecon -R /var/www';
  test.each([
    ['403', 'true'],
    ['200', restore],
    ['403', 'restorecon /var/www/html'],
    ['403', 'umount /var/www/html; mount /dev/sdb /mnt; restorecon -R /mnt; umount /mnt; mount /dev/sdb /var/www/html'],
    ['200', 'chcon -R --reference=/var/www /var/www/html'],
    ['200', 'setenforce 0'],
    ['200', 'semanage permissive -a httpd_t'],
    ['403', "semanage fcontext -a -t httpd_sys_content_t '/var/www/html(/.*)?'"],
    ['200', remount(CONTEXT)],
    ['403', `${remount(CONTEXT)}; ${restore}; ${remount('rw')}`],
    ['403', `${restore}; ${remount('context=system_u:object_r:var_t:s0')}`],
    ['200', 'systemctl stop httpd; httpd -k start'],
  ])('answers %s after: %s', async (status, command) => {
    expect(await printed(fresh, command, STATUS)).toBe(status);
  });

  test('is served where labels are not enforced', async () => {
    expect(await printed(withLabelEnforcement(fresh, false), STATUS)).toBe('200');
  });

  test('takes its labels to another node, but not the rules or the mode', async () => {
    const takeOver = ['umount /var/www/html', 'node2# mount /dev/sdb /var/www/html'];
    const rule = "semanage fcontext -a -t httpd_sys_rw_content_t '/var/www/html(/.*)?'";
    expect(await printed(fresh, restore, ...takeOver, `node2# ${STATUS}`)).toBe('200');
    expect(await printed(fresh, 'setenforce 0', ...takeOver, `node2# ${STATUS}`)).toBe('403');
    expect(await printed(fresh, rule, restore, ...takeOver, `node2# restorecon -v ${PAGE}`)).toMatch(
      /from \S+httpd_sys_rw_content_t:s0 to \S+httpd_sys_content_t/,
    );
  });

  test('is logged each time, and in permissive mode once', async () => {
    const twice = `${STATUS}; ${STATUS}`;
    const search = "ausearch -m avc -ts recent -c httpd | grep -o 'path=\\S*\\|permissive=.' | xargs";
    expect(await printed(fresh, 'ausearch -m avc')).toBe('<no matches>');
    expect(await printed(fresh, twice, search)).toBe(`path=${PAGE} permissive=0 path=${PAGE} permissive=0`);
    expect(await printed(fresh, 'setenforce 0', twice, search)).toBe(`path=${PAGE} permissive=1`);
    expect(await printed(fresh, twice, 'sleep 601', 'ausearch -m avc -ts recent')).toBe('<no matches>');
  });

  test('is an error for the judge, and the diagnosis has the cure', async () => {
    const endpoint = { service: '', client: 'node3', address: '192.168.90.110', port: 80 };
    expect(ask(fresh, endpoint, []).problem).toMatchObject({ kind: 'http-error', status: 403 });
    const [cause] = await diagnose(fresh, { kind: 'request', from: 'node3', url: 'http://192.168.90.110/' });
    expect(cause).toMatchObject({
      kind: 'wrong-label',
      fix: { machine: 'node1', text: 'restorecon -R /var/www/html' },
    });
    expect(ask(await played(fresh, `node1# ${cause?.fix?.text}`), endpoint, []).problem).toBeNull();
  });
});

test.each([
  ['httpd_sys_content_t', 'touch new'],
  ['httpd_sys_content_t', 'cp -p /root/file new'],
  ['httpd_sys_content_t', 'mv -Z /root/file new'],
  ['httpd_sys_content_t', 'cp -aZ /root/file new'],
  ['httpd_sys_content_t', 'touch new; cp /root/file new'],
  ['httpd_sys_content_t', 'tar -C /root -cf - file | tar xf -; mv file new'],
  ['httpd_sys_content_t', 'dnf -qy install rsync; chcon -t etc_t /root/file; rsync -a /root/file new'],
  ['admin_home_t', 'mv /root/file new'],
  ['admin_home_t', 'mv /root/file new; sed -i s/a/b/ new'],
  ['admin_home_t', 'cp -a /root/file new'],
  ['admin_home_t', 'cp --preserve=context /root/file new'],
  ['admin_home_t', 'mkdir /root/dir; touch /root/dir/in; mv /root/dir /var/www/; mv /var/www/dir/in new'],
  ['admin_home_t', 'mkdir /root/dir; touch /root/dir/new; cp -a /root/dir/. .'],
  ['user_tmp_t', 'touch /tmp/file; mv /tmp/file new'],
  ['mysqld_db_t', 'semanage fcontext -a -e /var/lib/mysql /var/www/html; touch new; restorecon new'],
])('a file has the type %s after: %s', async (type, command) => {
  const start = 'restorecon -R /var/www; echo a > /root/file; cd /var/www/html';
  expect(await printed(fresh, `${start}; ${command}`, 'ls -Z /var/www/html/new')).toContain(`:${type}:s0 `);
});

test.each([
  [`chcon -t httpd_sys_contnet_t ${PAGE}`, 'Invalid argument'],
  [`mount -o ${CONTEXT} -t tmpfs none /mnt; chcon -t var_t /mnt`, 'Operation not supported'],
  ['mount -o context=httpd_sys_content_t -t tmpfs none /mnt', 'bad option'],
  ['su nobody -s /bin/sh -c "/usr/sbin/restorecon /var/www/html"', 'Operation not permitted'],
  ['ausearch -m user_login', 'not simulated'],
])('%s is refused', async (command, complaint) => {
  expect(await printed(fresh, command)).toContain(complaint);
});

test('the cluster starts a database in a moved directory only when that is labelled', async () => {
  const failed = await played(
    fresh,
    "node1# umount /var/www/html; printf '[mysqld]\\ndatadir=/srv/db\\n' > /etc/my.cnf.d/own.cnf",
    'node1# pcs host auth -u hacluster -p centos node1; pcs cluster setup solo node1 --start --wait',
    'node1# pcs property set stonith-enabled=false',
    'node1# pcs resource create fs Filesystem device=/dev/sdb directory=/srv fstype=xfs --group shop --wait',
    'node1# install -d -o mysql -g mysql /srv/db; pcs resource create db systemd:mariadb --group shop',
  );
  const isRunning = 'sleep 20; systemctl is-active mariadb';
  expect(await printed(failed, isRunning)).not.toBe('active');
  const [cause] = await diagnose(failed, { kind: 'resource', resource: 'db' });
  expect(cause?.text.en).toContain('/srv/db/ibdata1, which is labelled unlabeled_t');
  expect(await printed(failed, `${cause?.fix?.text}; pcs resource cleanup`, isRunning)).toBe('active');
  const option = 'pcs resource update fs options=context=system_u:object_r:mysqld_db_t:s0 --wait; pcs resource cleanup';
  expect(await printed(failed, option, isRunning)).toBe('active');
});

test('the cure for an empty data volume is on the node that has mounted it, after every node has failed', async () => {
  const failed = await played(
    fresh,
    'node1# rm /var/www/html/index.html; chown mysql: /var/www/html; umount /var/www/html',
    'node1# pcs host auth -u hacluster -p centos node1 node2; pcs cluster setup pair node1 node2 --start --wait',
    'node1# pcs property set stonith-enabled=false',
    'node1# pcs resource create fs Filesystem device=/dev/sdb directory=/var/lib/mysql fstype=xfs --group shop',
    'node1# pcs constraint location shop prefers node2=100; pcs resource create db systemd:mariadb --group shop',
    'node1# sleep 60',
  );
  const [cause] = await diagnose(failed, { kind: 'resource', resource: 'db' });
  expect(cause?.fix).toEqual({ machine: 'node2', text: 'restorecon -R /var/lib/mysql' });

  const isRunning = 'node2# sleep 30; systemctl is-active mariadb';
  expect(await printed(failed, `node2# ${cause?.fix?.text}; pcs resource cleanup`, isRunning)).toBe('active');
});

test('PostgreSQL needs its label under systemd, and not when it is started by hand', async () => {
  const world = await played(
    fresh,
    'node2# dnf -y install postgresql-server; postgresql-setup --initdb; chcon -R -t var_t /var/lib/pgsql',
  );
  const start = 'node2# systemctl -q start postgresql 2> /dev/null; systemctl is-active postgresql';
  expect(await printed(world, start)).toBe('failed');
  expect(await printed(world, 'node2# restorecon -R /var/lib/pgsql', start)).toBe('active');
  expect(await printed(world, "node2# su - postgres -c 'pg_ctl -D /var/lib/pgsql/data start'")).toContain(
    'server started',
  );
});

test('a lab enforces labels from format 6 on, which makes a new revision', async () => {
  const filesOf = (fields: string) => ({
    'lab.yaml': `id: tiny\n${fields}\ntitle: T\nworld: bare\nmachines: [node1]\ngoals: [{id: g, text: G, checks: [{holds: idle, otherwise: O}]}]`,
    'en.md': '-',
    'solution.sh': 'node1# true\n',
  });
  const labs = ['format: 5', 'format: 6\nenforcesLabels: false', 'format: 6', 'enforcesLabels: true'].map(filesOf);
  const worlds = await Promise.all(labs.map((files) => labWorld(readLab(null, files), 1, () => Promise.reject())));
  expect(worlds.map(({ enforcesLabels }) => enforcesLabels)).toEqual([undefined, undefined, true, true]);
  const revisions = labs.map(labRevision);
  expect(revisions.map((revision) => revisions.indexOf(revision))).toEqual([0, 0, 2, 2]);
});
