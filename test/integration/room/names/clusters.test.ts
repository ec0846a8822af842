import { expect, test } from 'vitest';
import type { PublicView } from '../../../../src/engine/view';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { choosePicture } from '../../../../src/pages/student/topology/choose-picture';
import { layOutStorage } from '../../../../src/pages/student/topology/storage/layout/layout';
import { after, viewOf } from '../storage/play-lab';
import { CLUSTERS, clusterView } from './views';
import { cutNames, faultsOfPicture, missingGroups, pictureIn } from './whole';

const PROJECTOR = { width: 430, height: 560, boxHeight: 560 };

const courseAfter = async (script: string) => viewOf(await after(await startWorld('after-apache', 1), script));

/** The kinds of layer that the machines show. */
const kindsIn = (view: PublicView, picture = pictureIn(view, PROJECTOR)) =>
  [...new Set(picture.pieces?.parts.flatMap((part) => (part.kind === 'layer' ? part.layer.kind : [])))].sort();

test.for(CLUSTERS)('#cluster=%s has every group drawn, and whole names', async (id) => {
  expect(faultsOfPicture(await clusterView(id))).toEqual([]);
});

test.for([
  ['all groups on one node', 'node1# for n in 2 3 4; do pcs node standby node$n.example.com; done; sleep 90'],
  ['a fenced node', 'node1# pcs stonith fence node2.example.com; sleep 40'],
  ['a name of 20 wide letters', 'node1# pcs resource create d Dummy --group WWWWWWWWWWMMMMMMMMMM --wait'],
])('the course’s cluster with %s has every group drawn, and whole names', async ([, script = '']) => {
  expect(faultsOfPicture(await courseAfter(script))).toEqual([]);
});

test('four machines side by side in a narrow panel would cut the course’s names', async () => {
  const view = await clusterView('apache');
  const picture = choosePicture(view, PROJECTOR, {}, { layOut: layOutStorage, hasTable: true });

  expect(cutNames(view, picture)).toEqual(expect.arrayContaining(['nfs_iscsi_group', '/var/www/html']));
  expect(missingGroups(view, picture, PROJECTOR)).toContain('ha_lvm_group on node2');
});

test('machines are rows in a narrow panel, and stand side by side in a wide one', async () => {
  const view = await clusterView('apache');

  expect([430, 1280].map((width) => pictureIn(view, { ...PROJECTOR, width }).layout.isRow)).toEqual([false, true]);
});

test('a row has each service’s mount and client, and each disk its volume and its owner', async () => {
  const view = await clusterView('apache');
  const { layout, pieces } = pictureIn(view, PROJECTOR);
  const names = (kind: string) =>
    pieces?.parts.flatMap((part) => {
      if (part.kind !== kind) return [];
      return part.kind === 'layer' ? part.layer.name : part.kind === 'volume' ? part.volume.name : part.kind;
    });

  expect(names('layer')?.sort()).toEqual(['/home/lvm_directory', '/nfs-share', '/var/www/html']);
  expect(names('volume')).toEqual(['lv_ha_lvm', 'lv_nfs', 'lv_httpd']);
  expect(names('owner')).toHaveLength(3);
  expect(pieces?.lines.map(({ tone }) => tone)).toEqual(['writes', 'writes', 'writes']);
  expect(layout.clients.map(({ isBesideService }) => isBesideService)).toEqual([true, true]);
});

test('in a low box the stacks close and then the disks go, and a failed resource stays in sight', async () => {
  const failing = await courseAfter('node1# pcs resource create broken IPaddr2 ip=10.9.9.9; sleep 20');
  const lab = { id: 'l', subject: 'storage' } as PublicView['labs'][number];
  const view = { ...failing, labId: 'l', labs: [lab] };
  const drawn = new Set<string>();

  for (let height = 800; height >= 300; height -= 20) {
    const picture = pictureIn(view, { ...PROJECTOR, height, boxHeight: height });
    const { floor, stores } = picture.layout;

    expect(floor.height).toBeGreaterThan(0);
    expect(floor.top + floor.height, `at ${height}`).toBeLessThanOrEqual(height);
    drawn.add(kindsIn(view, picture).includes('device') ? 'stacks' : stores.length > 0 ? 'disks' : 'rows');
  }
  expect([...drawn]).toEqual(['stacks', 'disks', 'rows']);
});

test('a stack opens for a selection, for a lab about storage and for a fault, and is otherwise closed', async () => {
  const view = await clusterView('apache');
  const open = ['device', 'mount', 'partition', 'volume'];
  const selection = { layOut: layOutStorage, keepsAll: true, selectedDisk: view.disks[0]?.id };
  const lab = { id: 'l', subject: 'storage' } as PublicView['labs'][number];
  const cutOff = await courseAfter(
    'host# virsh domif-setlink node2 $(virsh domiflist node2 | awk "/internal/ {print \\$5}") down; sleep 15',
  );

  expect(kindsIn(view)).toEqual(['mount']);
  expect(kindsIn(view, choosePicture(view, PROJECTOR, {}, selection))).toEqual(open);
  expect(kindsIn({ ...view, labId: 'l', labs: [lab] })).toContain('device');
  expect(kindsIn(cutOff)).toContain('device');
});
