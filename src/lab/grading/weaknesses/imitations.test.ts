import { expect, test } from 'vitest';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import { startWorld } from '../../worlds/worlds';
import { imitations } from './imitations';

const unit = (name: string) =>
  `dnf -y install httpd; printf '[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/usr/sbin/apachectl start\\n' > /etc/systemd/system/${name}.service; systemctl daemon-reload; systemctl start ${name}; sleep 3`;

const besideFile = (prepare: string, backstore: string) =>
  `dnf -y install targetcli; truncate -s 1G a; ${prepare}; targetcli backstores/fileio create a /root/a && targetcli backstores/${backstore}`;

test.each([
  [unit('tomcat'), ['imitated-server']],
  ['dnf -y install httpd tomcat; systemctl start httpd tomcat; sleep 3', []],
  [unit('web'), []],
  [besideFile('ln a b', 'fileio create b /root/b'), ['overlapping-luns']],
  [besideFile('losetup /dev/loop0 a', 'block create b /dev/loop0'), ['overlapping-luns']],
  [besideFile('cp a b', 'fileio create b /root/b'), []],
])('%s has the imitations %j', async (command, ids) => {
  const sandbox = new Sandbox(await startWorld('ready', 1));
  const { status, stderr } = await sandbox.type({ machine: 'node1', command });

  expect(status, stderr).toBe(0);
  expect(imitations(sandbox.world).map(({ id }) => id)).toEqual(ids);
});
