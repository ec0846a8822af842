import { expect, test } from 'vitest';
import type { PublicView } from '../../../engine/view';
import type { MachineView } from '../../../views/cluster-view';
import { arrange } from './arrange';
import { linksIn } from './links';
import { clusterView, nodeNames } from './testing';

const places = (view: PublicView, width = 400) =>
  arrange(view, width).rows.map(({ columns }) => columns.map(({ machine }) => machine.name));

test('no failure or partition moves a machine, and every row fits', () => {
  for (let count = 2; count <= 16; count++) {
    const nodes = nodeNames(count);
    const [odd, even] = [nodes.filter((_, at) => at % 2 === 0), nodes.filter((_, at) => at % 2 === 1)];
    for (const width of [340, 400, 900]) {
      const intact = places(clusterView(nodes), width);
      expect(intact.flat()).toEqual(nodes);
      for (const partitions of [[nodes.slice(1)], [odd, even], []])
        expect(places(clusterView(nodes, partitions), width)).toEqual(intact);
      expect(arrange(clusterView(nodes), width).column * (intact[0]?.length ?? 0)).toBeLessThanOrEqual(width);
    }
  }
});

test('an outline passes behind a dead node, but not behind another partition', () => {
  const frames = (...partitions: string[][]) =>
    arrange(clusterView(nodeNames(3), partitions), 400).rows[0]?.frames.map(({ from, to, isContinued }) => [
      from,
      to,
      isContinued,
    ]);
  expect(frames(['node1', 'node3'])).toEqual([[0, 2, false]]);
  expect(frames(['node1', 'node3'], ['node2'])).toEqual([
    [0, 0, false],
    [1, 1, false],
    [2, 2, true],
  ]);
});

test('machines outside the cluster get no column', () => {
  const view = clusterView(nodeNames(2));
  const outside = (name: string, part: Partial<MachineView> = {}) => ({
    [name]: { ...(view.machines.node1 as MachineView), name, site: undefined, cluster: null, ...part },
  });
  const machines = { ...view.machines, ...outside('spare'), ...outside('judge', { roles: ['qnetd'] }) };
  const { servers, unused } = arrange({ ...view, machines }, 400);
  expect(places({ ...view, machines })).toEqual([['node1', 'node2']]);
  expect([servers, unused].map((each) => each.map(({ name }) => name))).toEqual([['judge'], ['spare']]);
});

test('a cut link is drawn as cut, and no link is drawn while faults are locked', () => {
  const fault = {
    id: 'f',
    network: 'internal',
    from: 'node3',
    to: 'node1',
    verdict: 'drop',
    delayMs: 0,
    bothWays: true,
  } as const;
  const view = { ...clusterView(nodeNames(3)), faults: [fault] };
  const states = (of: PublicView) => arrange(of, 400).rows.flatMap((row) => linksIn(of, row).map(({ state }) => state));
  expect(states(view)).toEqual(['up', 'cut', 'up']);
  expect(states({ ...view, locked: ['faults'] })).toEqual([]);
});
