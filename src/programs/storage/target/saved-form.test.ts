// These compare the target's objects, since two saved files would both lack a setting that is never saved.
import { expect, test } from 'vitest';
import { loneMachine } from '../../../machine/testing';
import { createBackstore } from '../../../servers/lio/backstores';
import { openLio } from '../../../servers/lio/state';
import { createAcl, createGroup, createLun, createTarget, mapLun } from '../../../servers/lio/targets';
import { restoreConfig } from './restore';
import { savedText } from './saved-form';

const SECRETS = { userid: 'node1', password: 'inbound', mutual_userid: 'store', mutual_password: 'outbound' };

const { world, machine } = loneMachine();

function newTarget() {
  delete machine.lio;
  const backstore = createBackstore(world, machine, { plugin: 'ramdisk', name: 'disk', size: 2 ** 20 });
  const group = createGroup(createTarget(machine, 'iqn.2024-05.com.example:store'));
  const lun = createLun(world, group, backstore.id, 3);
  const acl = createAcl(group, 'iqn.2024-05.com.example:node1');
  const mapping = mapLun(world, acl, 5, lun.index);
  return { lio: openLio(machine), backstore, group, acl, mapping };
}

test.each<[keyof ReturnType<typeof newTarget>, object]>([
  ['lio', { discovery: { enable: '1', ...SECRETS } }],
  ['backstore', { attributes: { emulate_tpu: '1' } }],
  ['backstore', { nullio: true }],
  ['group', { enabled: true }],
  ['group', { enabled: false }],
  ['group', { tag: 2 }],
  ['group', { auth: SECRETS }],
  ['group', { attributes: { authentication: '1' } }],
  ['group', { parameters: { MaxBurstLength: '65536' } }],
  ['group', { portals: [{ address: '0.0.0.0', port: 3261 }] }],
  ['acl', { auth: SECRETS }],
  ['acl', { attributes: { authentication: '1' } }],
  ['acl', { tag: 'cluster' }],
  ['mapping', { readOnly: true }],
])('saving and restoring keeps %s %j', (name, settings) => {
  const objects = newTarget();
  Object.assign(objects[name], settings);
  const { backstores, targets, discovery } = objects.lio;
  const text = savedText(objects.lio);

  delete machine.lio;
  expect(restoreConfig(world, machine, text, { clears: false })).toEqual([]);
  expect(openLio(machine)).toMatchObject({ backstores, targets, discovery });
});
