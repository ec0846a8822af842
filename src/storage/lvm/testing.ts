import type { Area, LogicalVolume, VolumeGroup } from '../../world/lvm';
import type { BlockDevice } from '../../world/storage';
import { type Place, registerBlockDrivers } from '../io';
import { addDisk, bareNodes, DISK_SIZE, MIB } from '../testing';
import { Config } from './config';
import { activateVolume, deviceOf } from './mapper';
import { writeGroup } from './metadata';
import { raid1 } from './raid';
import { scan } from './scan';
import { snapshotDrivers } from './snapshot';
import { parseText } from './text';

export function testVolume(name: string, segments: Area[], fields: Partial<LogicalVolume> = {}): LogicalVolume {
  const flags = { writable: true, autoactivation: true, activationSkip: false };
  return { name, uuid: name, createdOn: 'node1', createdAt: 0, tags: [], segments, ...flags, ...fields };
}

/** A VG on vdb and vdc. Each PV has ten extents of 1 MiB, and its disk's name as its UUID. */
export function testGroup(...lvs: LogicalVolume[]) {
  registerBlockDrivers({ ...snapshotDrivers, raid1 });
  const host = bareNodes().node1;
  const vdb = addDisk(host, 'vdb');
  const vdc = addDisk(host, 'vdc');

  const devices = new Map([vdb, vdc].map(({ device }) => [device.name, device]));
  const pvs = [...devices.keys()].map((uuid) => ({
    uuid,
    hint: '',
    size: DISK_SIZE,
    dataStart: MIB,
    extents: 10,
    allocatable: true,
    tags: [],
  }));
  const vg: VolumeGroup = {
    name: 'vg',
    uuid: 'vg',
    seqno: 0,
    extentSize: MIB,
    systemId: '',
    cluster: '',
    exported: false,
    autoactivation: true,
    tags: [],
    pvs,
    lvs,
  };
  const group = { vg, devices };
  writeGroup(host, group);

  const activate = (lv: LogicalVolume): Place => {
    activateVolume(host, group, lv);
    return { ...host, device: deviceOf(host.machine, vg, lv) as BlockDevice };
  };
  const rescan = (settings = '') => scan(host, new Config(host.machine, parseText(settings)));
  return { host, vdb, vdc, vg, group, activate, rescan };
}
