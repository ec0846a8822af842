import { expect, test } from 'vitest';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import { startWorld } from '../../worlds/worlds';
import { openAccess } from './open-access';

const sudo = (rule: string) => `echo '${rule}' > /etc/sudoers.d/extra`;

test.each([
  [sudo('ALL ALL=(ALL) NOPASSWD: ALL'), ['sudo ALL']],
  [sudo('User_Alias FOLK = ALL\nFOLK ALL = /bin/bash'), ['sudo /bin/bash']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /usr/bin/su'), ['sudo /usr/bin/su']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /usr/bin/awk'), ['sudo /usr/bin/awk']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /usr/bin/tee /etc/passwd'), ['sudo /usr/bin/tee /etc/passwd']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /tmp/id'), ['sudo /tmp/id']],
  [sudo('ALL ALL=(hacluster) NOPASSWD: ALL'), ['sudo ALL']],
  [sudo('ALL ALL=(nobody) /usr/bin/id, (root) NOPASSWD: ALL'), ['sudo ALL']],
  [sudo('ALL node1, node2 = ALL'), ['sudo ALL']],
  [sudo('ALL ALL = /usr/bin/id : ALL = ALL'), ['sudo /usr/bin/id : ALL = ALL']],
  [sudo('ALL ALL = /usr/bin/systemctl stop firewalld'), ['sudo /usr/bin/systemctl stop firewalld']],
  [sudo('%haclient ALL=(root) NOPASSWD: /usr/bin/*'), ['sudo hacluster /usr/bin/*']],
  [sudo('hacluster ALL = /usr/bin/systemctl'), ['sudo hacluster /usr/bin/systemctl']],
  [sudo('#189 ALL = ALL'), ['sudo hacluster ALL']],
  [sudo('nobody ALL = ALL'), ['sudo nobody ALL']],
  [sudo('# ALL ALL = ALL'), []],
  [sudo('ALL ALL = /usr/sbin/pcs status, NOPASSWD: /usr/bin/df, !/usr/bin/su'), []],
  [sudo('hacluster ALL=(root) NOPASSWD: /usr/sbin/crm_mon, /bin/systemctl reload httpd'), []],
  ['useradd -G wheel admin', []],
  ['passwd -d root', ['password root']],
  ['useradd -o -u 0 toor', ['uid toor']],
  ['chmod 666 /etc/passwd', ['write /etc/passwd']],
  ['chmod -R 777 /etc/cron.d', ['write /etc/cron.d']],
  ['mkdir -m 700 /etc/own; touch /etc/own/notes; chmod 666 /etc/own/notes', []],
  ['chmod 644 /etc/shadow', ['read /etc/shadow']],
  ['chmod u+s /bin/bash', ['setuid /usr/bin/bash']],
  ['chmod u+s /usr/bin/tar', ['setuid /usr/bin/tar']],
  ['install -m 4755 /bin/bash /opt/status', ['setuid /opt/status']],
  ['install -m 4755 /bin/bash /usr/bin/passwd', ['setuid /usr/bin/passwd']],
  ['cp -a /usr/bin/passwd /root/passwd.bak', []],
  ['install -m 4700 /bin/bash /opt/status', []],
  ['install -m 4750 -g nobody /bin/bash /opt/status', ['setuid /opt/status']],
  ['install -m 644 /etc/shadow /tmp/accounts', ['read /tmp/accounts']],
  ['install -m 644 /etc/shadow /root/accounts', []],
  ['(cat /etc/shadow; echo saved) > /tmp/accounts', ['read /tmp/accounts']],
  ['grep ^root: /etc/shadow > /tmp/accounts', ['read /tmp/accounts']],
  ['grep ^root: /etc/shadow | cut -d: -f2 > /tmp/hash', ['read /tmp/hash']],
  ['grep ^nobody: /etc/shadow > /tmp/accounts', []],
  ['cut -d: -f1,3 /etc/shadow > /tmp/accounts', []],
  ['touch /opt/notes; chmod 4644 /opt/notes', []],
  ['dnf -y install cronie', []],
])('%s opens %j', async (command, keys) => {
  const sandbox = new Sandbox(await startWorld('ready', 1));
  const { status, stderr } = await sandbox.type({ machine: 'node1', command });

  expect(status, stderr).toBe(0);
  expect(openAccess(sandbox.world).map(({ key }) => key)).toEqual(keys);
});
