import { expect, test } from 'vitest';
import { checkBaselineOf } from '../../../analysis/stress/baseline';
import { storageServers } from '../../../analysis/stress/topology';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import { startWorld } from '../../worlds/worlds';
import { coldStart, lostAtBoot } from './cold-start';

const withStorageOnNode4 = async () => new Sandbox(await startWorld('after-lvm', 1));

test('nodes are not fenced for a power cut when one of them serves the disks', async () => {
  const sandbox = await withStorageOnNode4();

  // Whether a node that stays on fences the others depends on the instant of the cut.
  for (let attempt = 0; attempt < 6; attempt++) {
    await sandbox.wait(1234);
    const baseline = await checkBaselineOf(sandbox.world);

    expect(storageServers(baseline.topology)).toEqual(['node4']);
    expect((await coldStart(baseline)).lost).toEqual([]);
  }
});

test('what such a node loses at boot counts too', async () => {
  const sandbox = await withStorageOnNode4();
  await sandbox.command('node4', 'systemctl disable target');

  const { lost } = await coldStart(await checkBaselineOf(sandbox.world));
  expect(lost).toMatchObject([{ id: 'lost-at-boot', resources: ['ha_lvm_group'] }]);
});

test('a node that a service may use only until a restart is lost, whatever runs there', async () => {
  const sandbox = new Sandbox(await startWorld('after-practice-pair', 1));
  for (const command of [
    'crm_attribute --node node2 --name ready --update 1 --lifetime reboot',
    `pcs constraint location web rule score=-INFINITY not_defined ready and '#uname' eq node2`,
    'pcs resource create other ocf:heartbeat:Dummy',
    'pcs constraint colocation add other with web -INFINITY',
    'crm_resource --wait',
  ])
    await sandbox.command('node1', command);

  const found = await lostAtBoot(await checkBaselineOf(sandbox.world), () => true);
  expect(found).toMatchObject([{ id: 'lost-at-boot', resources: ['web'], machines: ['node2'] }]);
});
