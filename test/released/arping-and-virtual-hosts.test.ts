import { expect, test } from 'vitest';
import { asReleaseBegan } from '../../src/engine/revisions/legacy';
import { simulations } from '../../src/engine/simulations';
import { RELEASE } from '../../src/kernel/release';
import { FIRST_VIRTUAL_HOST, isWaived } from '../../src/kernel/waivers';
import { startWorld } from '../../src/lab/worlds/worlds';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import type { World } from '../../src/world/world';
import { INSTALL, machinesOf } from '../integration/machines';

const replayOf = async (world: string, release: string) =>
  machinesOf(await asReleaseBegan(await startWorld(world, 1), release, simulations));

test.each([
  ['1.2.0', 0],
  [RELEASE, 127],
])('in a replay of %s, arping on a new Debian machine ends with %i', async (release, status) => {
  const { attempt } = await replayOf('after-debian', release);

  expect((await attempt('node1', 'arping -c 1 -I eth1 192.168.90.120')).status).toBe(status);
});

test.each([
  ['1.2.0', 'any main'],
  [RELEASE, 'address address'],
])('in a replay of %s, Apache answers from the hosts "%s"', async (release, pages) => {
  const { run } = await replayOf('ready', release);
  const site = (address: string, name: string) =>
    `mkdir /var/www/${name}; echo ${name} > /var/www/${name}/index.html
printf '<VirtualHost ${address}>\\nDocumentRoot /var/www/${name}\\n</VirtualHost>\\n' >> /etc/httpd/conf.d/sites.conf`;

  await run('node1', `${INSTALL} httpd; echo main > /var/www/html/index.html`);
  await run('node1', site('*:80', 'any'));
  await run('node1', site('127.0.0.1', 'address'));
  await run('node1', 'echo Listen 81 >> /etc/httpd/conf/httpd.conf; systemctl start httpd');

  expect(await run('node1', 'echo $(curl -s 127.0.0.1 127.0.0.1:81)')).toBe(`${pages}\n`);
});

test('only a lab that an earlier release saved keeps its choice of virtual hosts', async () => {
  const plain = await startWorld('ready', 1);
  const lab: World = { ...plain, lab: { id: 'web', reached: {} } };
  const keeps = (world: World, release: string) => isWaived(migrateWorld(world, release), FIRST_VIRTUAL_HOST);

  expect([keeps(lab, '1.2.0'), keeps(lab, RELEASE), keeps(plain, '1.2.0')]).toEqual([true, false, false]);
});
