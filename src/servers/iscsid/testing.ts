import { registerBlockDrivers } from '../../storage/io';
import { addDisk, bareNodes, passTime } from '../../storage/testing';
import type { Session } from '../../world/iscsi';
import type { Settings } from '../../world/lio';
import { createBackstore } from '../lio/backstores';
import { createAcl, createGroup, createLun, createPortal, createTarget, mapLun } from '../lio/targets';
import { handlers } from './daemon';
import { iscsi } from './driver';
import { logIn, review } from './session';
import { type Held, openInitiator, sessionsOf } from './state';

/** An initiator on node1, and a target on node2 that maps its disks vdb and vdc as LUNs 0 and 1. */
export function testSan() {
  registerBlockDrivers({ iscsi });
  const { world, node1, node2 } = bareNodes();
  const { machine } = node1;
  const server = node2.machine;
  const name = 'iqn.2024-05.com.example:node1';
  openInitiator(machine).daemon = { pid: 9, name };

  const portal = { address: '192.168.90.12', port: 3260 };
  const target = createTarget(server, 'iqn.2024-05.com.example:store');
  const group = createGroup(target);
  group.enabled = true;
  createPortal(world, server, target, group, portal);
  const acl = createAcl(group, name);

  const exportDisk = (disk: string) => {
    const place = addDisk(node2, disk);
    const { id } = createBackstore(world, server, { plugin: 'block', name: disk, path: `/dev/${disk}` });
    const { index } = createLun(world, group, id);
    return { place, mapping: mapLun(world, acl, index, index) };
  };
  const first = exportDisk('vdb');
  exportDisk('vdc');

  const open = (settings: Settings = {}): Held => {
    logIn(world, machine, { target: target.wwn, tag: 1, portal, iface: 'default', settings });
    return { world, machine, session: sessionsOf(machine).at(-1) as Session };
  };
  const wait = (ms: number) => {
    review(world);
    passTime(world, handlers, ms);
  };
  return { world, machine, server, target, group, acl, first, exportDisk, open, wait };
}
