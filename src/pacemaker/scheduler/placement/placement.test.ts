import { describe, expect, it } from 'vitest';
import { parseXml } from '../../../xml/parse';
import type { Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { primitivesOf } from '../model/tree';
import { readCluster } from '../state';
import { dummy, ran, type TestCluster, testCib } from '../testcib';
import { place } from './index';
import { sumOfTerms } from './terms';

function placed(setup: TestCluster) {
  const cluster = readCluster(testCib(setup), Date.UTC(2024, 2, 1, 12));
  const placement = place(cluster);
  const resource = (id: string) => cluster.resource(id) as Resource;
  const nodeOf = (primitive: Primitive) => placement.of(primitive).node?.name ?? null;
  return {
    cluster,
    placement,
    /** The assigned node of each primitive in the given resources. */
    nodes: (...ids: string[]) => ids.flatMap((id) => primitivesOf(resource(id)).map(nodeOf)),
    scores: (id: string) => placement.scoresOf(resource(id)).map(({ value }) => value),
    terms: (id: string, node: number) =>
      placement.scoresOf(resource(id))[node - 1]?.terms.map(({ kind, from, value }) => [kind, from, value]),
    promoted: (id: string) =>
      primitivesOf(resource(id))
        .filter((each) => placement.of(each).role === Role.Promoted)
        .map(nodeOf),
  };
}

type Amount = number | string;
const on = (id: string, node: number, score: Amount, more = '') =>
  `<rsc_location id="${id}-on-${node}" rsc="${id}" node="node${node}" score="${score}" ${more}/>`;
const together = (dependent: string, primary: string, score: Amount = 'INFINITY', more = '') =>
  `<rsc_colocation id="${dependent}-with-${primary}" rsc="${dependent}" with-rsc="${primary}" score="${score}" ${more}/>`;
const pairs = (kind: string, id: string, values: Record<string, Amount>) =>
  `<${kind} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${kind}>`;
const clone = (meta: Record<string, Amount> = {}) =>
  `<clone id="k">${pairs('meta_attributes', 'k-meta', meta)}${dummy('a')}</clone>`;
const AB = dummy('a') + dummy('b');
const STICKY = { 'resource-stickiness': '100' };

describe('a primitive', () => {
  it('goes to the node with the fewest resources, then to the first by name', () => {
    const { nodes } = placed({ resources: AB + dummy('c') + dummy('d') });
    expect(nodes('a', 'b', 'c', 'd')).toEqual(['node1', 'node2', 'node3', 'node1']);
  });

  it('moves only for a score above its stickiness', () => {
    const nodeAt = (score: number) =>
      placed({
        resources: dummy('a', STICKY),
        constraints: on('a', 1, score),
        history: { node2: ran('a', 'start') },
      }).nodes('a');
    expect([nodeAt(100), nodeAt(101)]).toEqual([['node2'], ['node1']]);
  });

  it('stays stopped if every score is negative', () => {
    const constraints = on('a', 1, -1) + on('a', 2, -1) + on('a', 3, -1);
    expect(placed({ resources: dummy('a'), constraints }).nodes('a')).toEqual([null]);
  });

  it('has only the nodes that are named in an opt-in cluster', () => {
    const { nodes } = placed({ options: { 'symmetric-cluster': 'false' }, resources: AB, constraints: on('a', 3, 0) });
    expect(nodes('a', 'b')).toEqual(['node3', null]);
  });

  it('stays on a banned node if it is unmanaged', () => {
    const resources = dummy('a', { 'is-managed': 'false' });
    const setup = { resources, constraints: on('a', 2, '-INFINITY'), history: { node2: ran('a', 'start') } };
    expect(placed(setup).nodes('a')).toEqual(['node2']);
  });

  it('leaves an unhealthy node unless it is exempt', () => {
    const { scores } = placed({
      options: { 'node-health-strategy': 'migrate-on-red' },
      resources: dummy('a') + dummy('b', { 'allow-unhealthy-nodes': 'true' }),
      transient: { node1: { '#health-disk': 'red' } },
    });
    expect([scores('a'), scores('b')]).toEqual([
      [-INFINITY, 0, 0],
      [0, 0, 0],
    ]);
  });
});

describe('a colocation', () => {
  it.each([
    ['INFINITY', [10, 1000, 0], [-INFINITY, 1000, -INFINITY]],
    [500_000, [10, 500, 0], [0, 501_000, 0]],
    [100, [10, 1, 0], [100, 1000, 0]],
    [-500_000, [10, -500, 0], [-500_000, 1000, 0]],
    ['-INFINITY', [10, -1000, 0], [-INFINITY, 1000, 0]],
  ])('of %s passes scores both ways', (score, primary, dependent) => {
    const { scores } = placed({
      resources: AB,
      constraints: on('a', 1, 10) + on('b', 2, 1000) + together('b', 'a', score),
    });
    expect([scores('a'), scores('b')]).toEqual([primary, dependent]);
  });

  it('stops the dependent, not the primary, if they have no node in common', () => {
    const constraints =
      on('a', 1, '-INFINITY') + on('b', 2, '-INFINITY') + on('b', 3, '-INFINITY') + together('b', 'a');
    expect(placed({ resources: AB, constraints }).nodes('a', 'b')).toEqual(['node2', null]);
  });

  it('without influence leaves an active primary where it is', () => {
    const constraints = on('b', 1, 1000) + together('b', 'a', 'INFINITY', 'influence="false"');
    const { nodes } = placed({ resources: AB, constraints, history: { node2: ran('a', 'start') } });
    expect(nodes('a', 'b')).toEqual(['node2', 'node2']);
  });

  it('by a node attribute treats like nodes as one place', () => {
    const { nodes } = placed({
      resources: AB,
      constraints: together('b', 'a', 'INFINITY', 'node-attribute="rack"'),
      attributes: { node1: { rack: 'x' }, node2: { rack: 'y' }, node3: { rack: 'x' } },
    });
    expect(nodes('a', 'b')).toEqual(['node1', 'node3']);
  });

  it('in a loop still places both', () => {
    const constraints = on('b', 3, 5) + together('a', 'b') + together('b', 'a');
    expect(placed({ resources: AB, constraints }).nodes('a', 'b')).toEqual(['node3', 'node3']);
  });
});

describe('a group', () => {
  it('adds up the stickiness of its members', () => {
    const resources = `<group id="g">${dummy('a', STICKY)}${dummy('b', STICKY)}</group>`;
    const history = { node2: ran('a', 'start') + ran('b', 'start') };
    const nodesAt = (score: number) => placed({ resources, constraints: on('g', 1, score), history }).nodes('g');
    expect([nodesAt(199), nodesAt(201)]).toEqual([
      ['node2', 'node2'],
      ['node1', 'node1'],
    ]);
  });

  it("passes on the preferences of its last member's dependents even if it can run nowhere", () => {
    const bans = [1, 2, 3].map((node) => on('g', node, '-INFINITY')).join('');
    const { scores } = placed({
      resources: `${dummy('c')}<group id="g">${AB}</group>${dummy('d')}`,
      constraints: bans + together('g', 'c', 100) + together('d', 'b') + on('d', 2, 20),
    });
    expect(scores('c')).toEqual([0, 20, 0]);
  });

  it('runs up to a disabled member', () => {
    const resources = `<group id="g">${dummy('a')}${dummy('b', { 'target-role': 'Stopped' })}${dummy('c')}</group>`;
    expect(placed({ resources }).nodes('g')).toEqual(['node1', null, null]);
  });
});

describe('a clone', () => {
  it('leaves active instances where they are and fills the other nodes', () => {
    const { nodes } = placed({ resources: clone({ 'clone-max': 2 }), history: { node3: ran('a', 'start') } });
    expect(nodes('k')).toEqual(['node3', 'node1']);
  });

  it('spreads before it doubles up', () => {
    const resources = clone({ 'globally-unique': 'true', 'clone-max': 4, 'clone-node-max': 2 });
    expect(placed({ resources }).nodes('k')).toEqual(['node1', 'node2', 'node3', 'node1']);
  });

  it('counts a colocation twice for an instance that has not kept its node', () => {
    const { terms, nodes } = placed({
      resources: clone({ 'clone-max': 1 }) + dummy('b'),
      constraints: on('b', 1, 'INFINITY') + together('k', 'b', 100),
      history: { node2: ran('a', 'start') },
    });
    const pull = ['colocation', 'k-with-b', 100];
    expect([nodes('k'), terms('a:0', 1)]).toEqual([['node1'], [pull, pull]]);
  });

  it('runs unpromoted on a node that only its promoted role has to avoid', () => {
    const { nodes, promoted } = placed({
      resources: clone({ promotable: 'true' }) + dummy('b'),
      constraints: on('b', 1, 'INFINITY') + together('k', 'b', '-INFINITY', 'rsc-role="Promoted"'),
      transient: { node1: { 'master-a': '10' }, node2: { 'master-a': '5' } },
    });
    expect([nodes('k').sort(), promoted('k')]).toEqual([['node1', 'node2', 'node3'], ['node2']]);
  });

  it('promotes the highest score, and none without a score', () => {
    const resources = clone({ promotable: 'true' });
    const transient = { node1: { 'master-a': '5' }, node2: { 'master-a': '10' } };
    expect([placed({ resources, transient }).promoted('k'), placed({ resources }).promoted('k')]).toEqual([
      ['node2'],
      [],
    ]);
  });

  it('promotes where a dependent of the promoted role would like it', () => {
    const { promoted, nodes } = placed({
      resources: clone({ promotable: 'true' }) + dummy('b'),
      constraints: on('b', 1, 100) + together('b', 'k', 'INFINITY', 'with-rsc-role="Promoted"'),
      transient: { node1: { 'master-a': '5' }, node2: { 'master-a': '10' } },
    });
    expect([promoted('k'), nodes('b')]).toEqual([['node1'], ['node1']]);
  });
});

describe('utilization', () => {
  function withCapacities(capacities: number[], setup: TestCluster) {
    const cib = testCib({ options: { 'placement-strategy': 'utilization' }, ...setup });
    const entries = cib.children[0]?.children.find(({ name }) => name === 'nodes')?.children ?? [];
    for (const [at, entry] of entries.entries())
      entry.children.push(parseXml(pairs('utilization', `capacity${at}`, { cpu: capacities[at] ?? 0 })));
    const cluster = readCluster(cib, 0);
    const placement = place(cluster);
    return cluster.resources.flatMap(primitivesOf).map((each) => placement.of(each).node?.name ?? null);
  }
  const sized = (id: string) => dummy(id, {}, pairs('utilization', `${id}-load`, { cpu: 2 }));

  it('leaves stopped what fits nowhere', () => {
    expect(withCapacities([1, 2, 1], { resources: sized('a') + sized('b') })).toEqual(['node2', null]);
  });

  it('takes a node with room for the mandatory dependents too', () => {
    const setup = { resources: sized('a') + sized('b'), constraints: together('b', 'a') };
    expect(withCapacities([2, 2, 4], setup)).toEqual(['node3', 'node3']);
  });
});

describe('the terms of a score', () => {
  const setup = {
    resources: `<group id="g">${dummy('b', STICKY)}${dummy('c')}</group>${clone({ promotable: 'true' })}`,
    constraints: on('g', 3, 7) + on('b', 3, '-INFINITY') + together('g', 'k', 'INFINITY', 'with-rsc-role="Promoted"'),
    history: { node1: ran('b', 'start') },
    transient: { node1: { 'master-a': '5' } },
  };

  it('add up to it', () => {
    const { cluster, placement } = placed(setup);
    const scores = cluster.all.flatMap((each) =>
      [...placement.scoresOf(each), placement.promotionScoreOf(each) ?? []].flat(),
    );
    expect(scores.filter(({ terms }) => terms.length > 1).length).toBeGreaterThan(3);
    expect(scores.map(({ terms }) => sumOfTerms(terms))).toEqual(scores.map(({ value }) => value));
  });

  it('name a preference even where a ban hides it', () => {
    expect(placed(setup).terms('b', 3)).toEqual(
      expect.arrayContaining([
        ['location', 'g-on-3', 7],
        ['location', 'b-on-3', -INFINITY],
      ]),
    );
  });
});
