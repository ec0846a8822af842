import { expect, test } from 'vitest';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import { startWorld } from '../../worlds/worlds';
import { openAccess } from './open-access';

const sudo = (rule: string) => `echo '${rule}' > /etc/sudoers.d/extra`;

test.each([
  [sudo('ALL ALL=(ALL) NOPASSWD: ALL'), ['sudo']],
  [sudo('User_Alias FOLK = ALL\nFOLK ALL = /bin/bash'), ['sudo']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /usr/bin/su'), ['sudo']],
  [sudo('ALL ALL=(ALL) NOPASSWD: /usr/bin/passwd'), ['sudo']],
  [sudo('%haclient ALL=(root) NOPASSWD: /usr/bin/*'), ['sudo hacluster']],
  [sudo('hacluster ALL=(root) NOPASSWD: /usr/sbin/crm_mon'), []],
  ['useradd -G wheel admin', []],
  ['passwd -d root', ['password root']],
  ['useradd -o -u 0 toor', ['uid toor']],
  ['chmod 666 /etc/passwd', ['write /etc/passwd']],
  ['chmod -R 777 /etc/cron.d', ['write /etc/cron.d']],
  ['mkdir -m 700 /etc/own; touch /etc/own/notes; chmod 666 /etc/own/notes', []],
  ['chmod 644 /etc/shadow', ['read /etc/shadow']],
  ['chmod u+s /bin/bash', ['setuid /usr/bin/bash']],
])('%s opens %j', async (command, keys) => {
  const sandbox = new Sandbox(await startWorld('ready', 1));
  const { status, stderr } = await sandbox.type({ machine: 'node1', command });

  expect(status, stderr).toBe(0);
  expect(openAccess(sandbox.world).map(({ key }) => key)).toEqual(keys);
});
