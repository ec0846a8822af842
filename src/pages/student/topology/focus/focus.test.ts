import { describe, expect, test } from 'vitest';
import { FOCUSES, type Focus } from '../../../../course/focus';
import type { PublicView } from '../../../../engine/view';
import type { MachineView } from '../../../../views/cluster-view';
import type { MechanismView } from '../../../../views/mechanism-view';
import { bottomOf, rightOf, type Size } from '../layout/geometry';
import { layOut } from '../layout/layout';
import { sceneOf } from '../scene/scene';
import { clusterView, nodeNames } from '../testing';
import { beliefAbout } from './belief';
import { cutPlaces, nearestPlace } from './cut-places';

const PAIR = nodeNames(2);
const FOUR = nodeNames(4);
const PHONE: Size = { width: 340, height: 260 };

const withMechanism = (view: PublicView, part: Partial<MechanismView>): PublicView => ({
  ...view,
  mechanism: { ...view.mechanism, ...part },
});
const layoutOf = (view: PublicView, focus: Focus, size = PHONE) =>
  layOut(view, sceneOf(view, { aspects: [focus] }), size);
const machineIn = (view: PublicView, name: string) => view.machines[name] as MachineView;

describe('a scene with a focus', () => {
  test.each(FOCUSES.filter((focus) => focus !== 'orders'))(
    '%s keeps its nodes apart, in one row that fits a phone',
    (focus) => {
      const { units, fits } = layoutOf(clusterView(FOUR), focus);
      const edges = units.flatMap(({ box }) => [box.left, rightOf(box)]);

      expect(fits).toBe(true);
      expect(new Set(units.map(({ box }) => box.top)).size).toBe(1);
      expect([0, ...edges, PHONE.width]).toEqual([0, ...edges, PHONE.width].toSorted((a, b) => a - b));
    },
  );

  test('moves no node when the cluster splits, so that the cut stays under the hand', () => {
    const boxesOf = (view: PublicView) => layoutOf(view, 'majority').units.map(({ box }) => box);
    expect(boxesOf(clusterView(FOUR, [['node1'], FOUR.slice(1)]))).toEqual(boxesOf(clusterView(FOUR)));
  });

  test('gives rivals their colours before the split, which an ordinary scene does not', () => {
    const view = clusterView(PAIR);
    expect([...sceneOf(view, { aspects: ['race'] }).sides.values()]).toEqual(['a', 'b']);
    expect(sceneOf(view).sides.size).toBe(0);
  });

  test('has the quorum device above the nodes, and only where it is the subject', () => {
    const pair = clusterView(PAIR);
    const qdevice = { ...machineIn(pair, 'node1'), name: 'qdevice', site: undefined, cluster: null };
    const view: PublicView = { ...pair, machines: { ...pair.machines, qdevice: { ...qdevice, roles: ['qnetd'] } } };

    const [node, , witness] = layoutOf(view, 'witness').units;
    expect(witness && node && bottomOf(witness.box) < node.box.top).toBe(true);
    expect(layoutOf(view, 'race').units.map(({ key }) => key)).toEqual(PAIR);
  });
});

test('a node believes the same of a peer that is off and of one that is cut off', () => {
  const beliefIn = (view: PublicView) => beliefAbout(view, machineIn(view, 'node2'), 'node1');
  const whole = clusterView(PAIR);
  const off = clusterView(PAIR, [['node2']]);

  expect(beliefIn(whole)).toBe('alive');
  expect(beliefIn(withMechanism(whole, { waits: [{ kind: 'token', machine: 'node2', since: 0, until: 1 }] }))).toBe(
    'silent',
  );
  expect(beliefIn(off)).toBe('dead');
  expect(beliefIn(clusterView(PAIR, [['node1'], ['node2']]))).toBe('dead');
  expect(beliefAbout(off, machineIn(off, 'node1'), 'node2')).toBeNull();
});

describe('a cut', () => {
  const { units } = layoutOf(clusterView(FOUR), 'majority');

  test('lies in the gap before the nodes that it cuts off', () => {
    const places = cutPlaces(units, ['node2 node3 node4', 'node3 node4', 'node4']);
    expect(places.map((x) => units.filter(({ box }) => rightOf(box) < x).length)).toEqual([1, 2, 3]);
    expect(places.map((x) => units.filter(({ box }) => box.left > x).length)).toEqual([3, 2, 1]);
  });

  test('snaps to the nearest place', () => {
    expect([0, 149, 151, 900].map((x) => nearestPlace([100, 200, 300], x))).toEqual([0, 0, 1, 2]);
  });

  test('must leave nodes on both sides', () => {
    expect(() => cutPlaces(units, ['node1'])).toThrow("doesn't divide");
  });
});
