// The expectations come from fstab(5) and systemd.mount(5).

import { expect, test } from 'vitest';
import { peekInode, readFileIfThere } from '../machine/files';
import { readFstab } from './fstab';
import { generateUnits, unitTypes } from './mount-units';
import { bareNodes, putFile } from './testing';

const GENERATED = '/run/systemd/generator';
const LINKS = [
  'local-fs.target.requires',
  'local-fs.target.wants',
  'remote-fs.target.requires',
  'remote-fs.target.wants',
];

function withFstab(text: string) {
  const { node1 } = bareNodes();
  putFile(node1, '/etc/fstab', text);
  generateUnits(node1.world, node1.machine);
  return node1;
}

test.each([
  ['xfs defaults', ['local-fs.target.requires']],
  ['xfs ro,nofail', ['local-fs.target.wants']],
  ['xfs noauto', []],
  ['ext4 noauto_da_alloc', ['local-fs.target.requires']],
  ['xfs _netdev', ['remote-fs.target.requires']],
  ['xfs _netdev,nofail', ['remote-fs.target.wants']],
  ['nfs4 defaults', ['remote-fs.target.requires']],
  ['gfs2 defaults', ['remote-fs.target.requires']],
])('%s is pulled in by %j', (fields, links) => {
  const { machine } = withFstab(`/dev/vdb /mnt ${fields}`);
  expect(LINKS.filter((link) => peekInode(machine, `${GENERATED}/${link}/mnt.mount`))).toEqual(links);
});

test.each([
  ['defaults', 'After=mnt.mount', true],
  ['defaults', 'After=srv.mount', false],
  ['defaults', 'Before=local-fs.target', true],
  ['nofail', 'Before=local-fs.target', false],
  ['_netdev', 'After=network-online.target', true],
  ['x-systemd.requires=/srv', 'Requires=srv.mount', true],
  ['x-systemd.after=a.service', 'Requires=a.service', false],
  ['x-systemd.before=a.service', 'Before=a.service', true],
])('with %s, the unit of /mnt/a has %s: %s', (options, line, isThere) => {
  const { machine } = withFstab(`/dev/vdb /mnt/a xfs ${options}\n/dev/vdc /mnt xfs\n/dev/vdd /srv xfs`);
  expect(readFileIfThere(machine, `${GENERATED}/mnt-a.mount`)?.includes(line)).toBe(isThere);
});

test.each([
  ['defaults', 90_000],
  ['x-systemd.device-timeout=7', 7000],
  ['x-systemd.device-timeout=2min', 120_000],
])('with %s, a missing device is awaited for %i ms', (options, time) => {
  const { world, machine } = withFstab(`UUID=nosuch /mnt xfs ${options}`);
  unitTypes.mount!.start(world, machine, 'mnt.mount');
  expect(world.queue).toMatchObject([{ type: 'mount.timeout', time }]);
});

test('comments and malformed lines leave the other lines in force', () => {
  const { machine } = withFstab(
    ' #/dev/vda /x xfs\n/dev/vdb /mnt\n/dev/vdb /mnt xfs ro, nofail\n/dev/vdc\t/a\\040b/ xfs ro 0 2',
  );
  expect(readFstab(machine)).toEqual({
    entries: [{ source: '/dev/vdc', target: '/a b', type: 'xfs', options: 'ro', pass: 2 }],
    unreadable: [2, 3],
  });
});
