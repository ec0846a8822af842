import { expect, test } from 'vitest';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import type { DiskView, LayerView } from '../../../views/disk-view';
import { rivalWriters } from './disk-state';

const NODES = ['node1', 'node2'];

const layer = (name: string, ...layers: LayerView[]): LayerView => ({ name, size: 1, content: '', layers });

function mountedByBoth(device: LayerView, onNode2 = device): DiskView {
  const users = NODES.map((machine) => {
    const layers = [machine === 'node2' ? onNode2 : device];
    return { machine, access: 'mounted', isStale: false, layers } as const;
  });
  return { id: device.name, name: device.name, server: 'node4', network: null, size: 1, layers: [], users, keys: [] };
}

function mountedTwice(what: string): PublicView {
  const violations = [{ kind: 'mounted-twice', what, machines: NODES, isSplitBrain: false }] as const;
  return { ...EMPTY_VIEW, health: { ...EMPTY_VIEW.health, violations } };
}

test.each([
  ['/dev/sdd', layer('sdd')],
  ['/dev/mapper/vg-web', layer('sdd', layer('sdd1', layer('vg-web')))],
])('two writers on %s are rivals on its disk, and not on another that both mount', (path, device) => {
  const view = mountedTwice(path);

  expect(rivalWriters(view, mountedByBoth(device))).toEqual(NODES);
  expect(rivalWriters(view, mountedByBoth(layer('sdc')))).toEqual([]);
});

test('a disk that the second writer knows by the first one’s path has no rivals', () => {
  const view = mountedTwice('/dev/sdd');

  expect(rivalWriters(view, mountedByBoth(layer('sdd'), layer('sdc')))).toEqual(NODES);
  expect(rivalWriters(view, mountedByBoth(layer('sdc'), layer('sdd')))).toEqual([]);
});
