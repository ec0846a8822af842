import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { lookup } from '../../../src/machine/files';
import { Simulation } from '../../../src/simulation/simulation';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { played } from '../analysis/diagnosis/testing';

let start: World;

beforeAll(async () => {
  start = await played(await startWorld('san', 1), 'node1# dnf -y install httpd rsync tar; echo a > /root/file');
}, 120_000);

async function typeAfter(world: World, command: string, path: string): Promise<string | undefined> {
  const { stdout, stderr } = await Simulation.ofFork(world).command('node1', `${command}; ls -dZ ${path}`);
  expect(stderr).toBe('');
  return /(\w+):s0 \S+\n$/.exec(stdout)?.[1];
}

const VOLUME = 'mkfs.xfs -q /dev/sdb; mkdir -p /srv/www';
const CONTEXT = 'context=system_u:object_r:public_content_t:s0';

test.each([
  ['/srv/www', 'var_t', 'mkdir /srv/www'],
  ['/srv/www/a/page', 'var_t', 'mkdir -p /srv/www/a; echo a > /srv/www/a/page'],
  ['/srv/www/file', 'var_t', 'mkdir /srv/www; cp /root/file /srv/www'],
  ['/srv/www/file', 'var_t', 'rsync -a /root/file /srv/www/'],
  ['/srv/www/file', 'var_t', 'mkdir /root/www; cp /root/file /root/www; tar -C /root -cf - www | tar -C /srv -xf -'],
  ['/srv/www', 'var_t', 'ln -s /root /srv/www'],
  ['/srv/www', 'httpd_sys_content_t', 'mkdir -Z /srv/www'],
  ['/srv/www/page', 'httpd_sys_content_t', 'mkdir /srv/www; restorecon /srv/www; touch /srv/www/page'],
  ['/srv/www/page', 'var_t', 'mkdir /srv/www; touch /srv/www/page; restorecon /srv/www'],
  ['/var/www/site/page', 'var_t', 'mkdir /srv/www; mv /srv/www /var/www/site; touch /var/www/site/page'],
  ['/var/www/cgi-bin', 'httpd_sys_content_t', 'rm -rf /var/www/cgi-bin; mkdir /var/www/cgi-bin'],
  ['/var/lib/mysql', 'var_lib_t', 'mkdir /var/lib/mysql'],
  ['/var/www/html/file', 'admin_home_t', 'ln /root/file /var/www/html/file'],
  ['/etc/my.cnf', 'mysqld_etc_t', 'dnf -qy install mariadb-server; sed -i s/a/b/ /etc/my.cnf'],
])('%s inherits or keeps the type %s after: %s', async (path, type, command) => {
  expect(await typeAfter(start, command, path)).toBe(type);
});

test.each([
  ['/web/page', 'default_t', 'mkdir /web; touch /web/page'],
  ['/tmp/page', 'user_tmp_t', 'touch /tmp/page'],
  ['/home/kim/page', 'user_home_t', 'useradd kim; touch /home/kim/page'],
  ['/var/www/html/uploads', 'httpd_sys_rw_content_t', 'mkdir /var/www/html/uploads'],
  ['/var/www/html/uploads', 'httpd_sys_content_t', 'touch /var/www/html/uploads'],
  ['/var/lib/mysql', 'mysqld_db_t', 'mkdir /var/lib/mysql; dnf -qy install mariadb-server'],
])('the policy gives %s the type %s after: %s', async (path, type, command) => {
  expect(await typeAfter(start, command, path)).toBe(type);
});

test.each([
  ['unlabeled_t', `${VOLUME}; mount /dev/sdb /srv/www`],
  ['httpd_sys_content_t', `${VOLUME}; mount /dev/sdb /srv/www; restorecon /srv/www`],
  ['public_content_t', `${VOLUME}; mount -o ${CONTEXT} /dev/sdb /srv/www`],
])('a new file on a volume has the type %s after: %s', async (type, command) => {
  expect(await typeAfter(start, `${command}; touch /srv/www/page`, '/srv/www/page')).toBe(type);
});

test('a directory that was saved without a label has that of its path, and passes it on', async () => {
  const saved = structuredClone(await played(start, 'node1# mkdir /srv/www'));
  const directory = lookup(saved.machines.node1 as Machine, '/srv/www');
  expect(directory?.label).toBe('var_t');
  delete directory?.label;

  expect(await typeAfter(saved, 'touch /srv/www/page', '/srv/www/page')).toBe('httpd_sys_content_t');
});
