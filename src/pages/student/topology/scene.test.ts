import { describe, expect, test } from 'vitest';
import type { ClusterView, MachineView, PublicView } from '../../../engine/views/view';
import { EMPTY_VIEW } from '../../../engine/views/view';
import type { Point } from './point';
import { layoutScene } from './scene';

function machine(name: string, cluster: ClusterView | null, address = true): MachineView {
  return {
    name,
    kind: 'guest',
    hostname: `${name}.example.com`,
    power: 'running',
    state: cluster ? 'member' : 'running',
    nics: [{ name: 'eth1', network: 'internal', plugged: true, up: true, addresses: address ? ['10.0.0.1/24'] : [] }],
    cluster,
  };
}

function belief(nodeId: number, members: string[], quorate: boolean): ClusterView {
  return {
    nodeId,
    nodeName: `node${nodeId}`,
    site: 'lab',
    ringId: `1.${members.length}`,
    members,
    quorate,
    votes: members.length,
    expectedVotes: 4,
    quorum: 3,
    dc: members[0] ?? null,
    pacemaker: true,
  };
}

function viewOf(machines: MachineView[]): PublicView {
  return {
    ...EMPTY_VIEW,
    machines: Object.fromEntries(machines.map((one) => [one.name, one])),
    networks: { internal: { name: 'internal', bridge: 'virbr1', address: null, active: true } },
  };
}

const three = ['node1', 'node2', 'node3'];
const parted = viewOf([
  machine('node1', belief(1, three, true)),
  machine('node2', belief(2, three, true)),
  machine('node3', belief(3, three, true)),
  machine('node4', belief(4, ['node4'], false)),
]);

describe('the topology', () => {
  test('draws one outline per partition, with its votes', () => {
    const { hulls } = layoutScene(parted, 430, 560);
    expect(hulls.map(({ quorate, votes }) => [quorate, votes])).toEqual([
      [true, 3],
      [false, 1],
    ]);
  });

  test('marks only the DC of each partition', () => {
    const { cards } = layoutScene(parted, 430, 560);
    expect(cards.filter(({ isDc }) => isDc).map(({ machine: { name } }) => name)).toEqual(['node1', 'node4']);
  });

  test('keeps every card inside the box and apart from the others', () => {
    for (const count of [1, 2, 3, 4, 5]) {
      const view = viewOf(Array.from({ length: count }, (_, index) => machine(`node${index + 1}`, null)));
      const { cards } = layoutScene(view, 430, 560);
      for (const card of cards) {
        expect(card.x - card.width / 2).toBeGreaterThanOrEqual(0);
        expect(card.x + card.width / 2).toBeLessThanOrEqual(430);
      }
      for (const [index, a] of cards.entries()) {
        for (const b of cards.slice(index + 1)) {
          expect(Math.abs(a.x - b.x) >= a.width || Math.abs(a.y - b.y) >= (a.height + b.height) / 2).toBe(true);
        }
      }
    }
  });

  test('shows a link as cut when a fault drops its packets, and idle without addresses', () => {
    const view: PublicView = {
      ...viewOf([machine('node1', null), machine('node2', null), machine('node3', null, false)]),
      faults: [
        { id: 'f', network: 'internal', from: 'node2', to: 'node1', verdict: 'drop', delayMs: 0, bothWays: true },
      ],
    };
    const states = Object.fromEntries(layoutScene(view, 430, 560).links.map(({ id, state }) => [id, state]));
    expect(states).toEqual({ 'node1:node2': 'cut', 'node1:node3': 'idle', 'node2:node3': 'idle' });
  });

  test('keeps outlines, cards and links apart in every split of up to five nodes', () => {
    for (const [width, height] of [
      [404, 330],
      [430, 560],
      [340, 260],
      [700, 420],
    ] as const) {
      for (const groups of [1, 2, 3, 4, 5].flatMap(partitions)) {
        const names = (group: readonly number[]) => group.map((id) => `node${id}`);
        const machines = groups.flatMap((group) =>
          group.map((id) => machine(`node${id}`, belief(id, names(group), false))),
        );
        const { cards, hulls, links } = layoutScene(viewOf(machines), width, height);
        const where = `${JSON.stringify(groups)} in ${width}×${height}`;
        for (const [index, card] of cards.entries()) {
          const others = cards.slice(index + 1);
          expect(
            others.some((other) => overlap(card, other)),
            where,
          ).toBe(false);
          const around = hulls.filter(({ points }) => isWithin(card, points)).map(({ id }) => id.split('+'));
          expect(around, where).toEqual([expect.arrayContaining([card.machine.name])]);
          const crossing = links.filter(({ from, to, middle }) => from !== card && to !== card && covers(card, middle));
          expect(crossing, where).toEqual([]);
        }
      }
    }
  });

  test('keeps an isolated node in its position', () => {
    const order = (view: PublicView) => layoutScene(view, 430, 560).cards.map(({ machine: { name } }) => name);
    const whole = ['node1', 'node2', 'node3', 'node4'];
    expect(order(parted)).toEqual(order(viewOf(whole.map((name, id) => machine(name, belief(id + 1, whole, true))))));
  });
});

/** All ways to divide the numbers 1 to `count` into groups. */
function partitions(count: number): number[][][] {
  if (count === 0) return [[]];
  return partitions(count - 1).flatMap((groups) => [
    [...groups, [count]],
    ...groups.map((_, at) => groups.map((group, index) => (index === at ? [...group, count] : group))),
  ]);
}

const covers = (card: Point & { width: number; height: number }, { x, y }: Point): boolean =>
  Math.abs(x - card.x) < card.width / 2 && Math.abs(y - card.y) < card.height / 2;

const overlap = (a: Point & { width: number; height: number }, b: Point & { width: number; height: number }): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/** Point-in-polygon test by ray casting. */
function isWithin({ x, y }: Point, outline: readonly Point[]): boolean {
  const crossings = outline.filter((a, index) => {
    const b = outline[(index + 1) % outline.length] ?? a;
    return a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x;
  });
  return crossings.length % 2 === 1;
}
