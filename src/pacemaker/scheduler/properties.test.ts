import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSizes } from '../../kernel/test-runs';
import type { Element } from '../../world/xml';
import { parseXml } from '../../xml/parse';
import { byId, copyElement } from '../../xml/walk';
import { runScheduler } from './index';
import { Role } from './model/role';
import { primitivesOf } from './model/tree';
import {
  type Change,
  change,
  clusterXml,
  nodeName,
  primitiveIds,
  type RandomCluster,
  randomCluster,
  resourceId,
} from './random-cluster';
import { simulate } from './simulation/simulate';
import { readStatus } from './state';

const NOW = Date.UTC(2024, 2, 1, 12);
/** The number of transitions within which an undisturbed cluster must settle. */
const PATIENCE = 12;

/** The number of active instances of each primitive on each node, and the nodes on which it is promoted. */
interface Places {
  active: Map<string, Map<string, number>>;
  promoted: Map<string, Set<string>>;
}

function placesOf(cib: Element): Places {
  const places: Places = { active: new Map(), promoted: new Map() };
  for (const resource of readStatus(cib, NOW).resources)
    for (const primitive of primitivesOf(resource)) {
      const id = primitive.xml.attributes.id as string;
      const counts = places.active.get(id) ?? new Map<string, number>();
      for (const node of primitive.status.activeOn) counts.set(node.name, (counts.get(node.name) ?? 0) + 1);
      places.active.set(id, counts);
      const promoted = places.promoted.get(id) ?? new Set<string>();
      if (primitive.status.role === Role.Promoted)
        for (const node of primitive.status.activeOn) promoted.add(node.name);
      places.promoted.set(id, promoted);
    }
  return places;
}

/** Schedules and simulates transitions until no actions remain. Returns the final CIB. */
function rest(cluster: RandomCluster, start: Element, failures: readonly string[]): Element {
  let cib = start;
  let left = failures;
  for (let decision = 0; decision < PATIENCE; decision++) {
    const { transition } = runScheduler(cib, NOW);
    if (transition.synapses.every((synapse) => synapse.actions.every(({ kind }) => kind === 'pseudo_event')))
      return cib;
    const result = simulate(cib, transition, NOW, { failures: left });
    // All remaining actions wait for an unrunnable one, such as a blocked start. Pacemaker 2.1.5 also stops here, with
    // "An invalid transition was produced".
    if (!result.complete && !result.lines.some((line) => line.startsWith('Resource'))) return cib;
    if (left.length === 0) expectOrder(cluster, result.lines);
    left = [];
    cib = result.cib;
    expectExclusive(cluster, placesOf(cib));
  }
  throw new Error('it never comes to rest');
}

function expectExclusive(cluster: RandomCluster, { active }: Places): void {
  for (const [index, { kind }] of cluster.resources.entries())
    for (const id of primitiveIds(cluster, index)) {
      const counts = [...(active.get(id)?.values() ?? [])];
      if (kind === 'primitive' || kind === 'group')
        expect(counts.length, `${id} is active once`).toBeLessThanOrEqual(1);
      for (const count of counts) expect(count, `one instance of ${id} a node`).toBe(1);
    }
}

/** Checks that the executed starts and stops obey the mandatory orderings. Clone instances are not checked. */
function expectOrder(cluster: RandomCluster, lines: readonly string[]): void {
  const at = (id: string, task: string) => {
    const pattern = new RegExp(`^Resource action: ${id}\\s+${task} on `);
    return lines.flatMap((line, index) => (pattern.test(line) ? [index] : []));
  };
  const simple = (index: number) => ['primitive', 'group'].includes(cluster.resources[index]?.kind ?? '');
  for (const { later, first, kind } of cluster.constraints) {
    if (kind !== 'order' || !simple(later) || !simple(first)) continue;
    const earlier = primitiveIds(cluster, first);
    const ids = primitiveIds(cluster, later);
    const starts = earlier.flatMap((id) => at(id, 'start'));
    const stops = earlier.flatMap((id) => at(id, 'stop'));
    for (const id of ids) {
      for (const start of at(id, 'start'))
        for (const other of starts) expect(start, `${id} starts after r${first}`).toBeGreaterThan(other);
      for (const stop of at(id, 'stop'))
        for (const other of stops) expect(stop, `${id} stops before r${first}`).toBeLessThan(other);
    }
  }
}

/** The nodes on which every primitive of a resource is active. */
function nodesOf(cluster: RandomCluster, { active }: Places, index: number): Set<string> {
  const [first = [], ...others] = primitiveIds(cluster, index).map((id) => [...(active.get(id)?.keys() ?? [])]);
  return new Set(first.filter((node) => others.every((each) => each.includes(node))));
}

/** The nodes on which any primitive of a resource is active. */
function touchedBy(cluster: RandomCluster, { active }: Places, index: number): Set<string> {
  return new Set(primitiveIds(cluster, index).flatMap((id) => [...(active.get(id)?.keys() ?? [])]));
}

/** Checks that a settled cluster satisfies its constraints. */
function expectConstraints(cluster: RandomCluster, cib: Element): void {
  const places = placesOf(cib);
  for (const { later, first, kind } of cluster.constraints) {
    const dependent = touchedBy(cluster, places, later);
    const primary = nodesOf(cluster, places, first);
    const message = `r${later} ${kind} r${first}`;
    if (kind === 'together') for (const node of dependent) expect([...primary], message).toContain(node);
    if (kind === 'apart')
      for (const node of touchedBy(cluster, places, first)) expect([...dependent], message).not.toContain(node);
    if (kind === 'order' && dependent.size > 0) expect(primary.size, message).toBeGreaterThan(0);
  }
  for (const { resource, node, score } of cluster.preferences)
    if (score === '-INFINITY')
      expect([...touchedBy(cluster, places, resource)], `r${resource} avoids`).not.toContain(nodeName(node));
}

/** Applies a change to the CIB. Returns the operations that should fail in the next transition. */
function apply(cluster: RandomCluster, cib: Element, each: Change): string[] {
  switch (each.kind) {
    case 'standby': {
      const set = byId(cib, `n${each.node}`);
      if (set)
        set.children = [
          {
            name: 'nvpair',
            attributes: { id: `n${each.node}-s`, name: 'standby', value: each.on ? 'on' : 'off' },
            children: [],
          },
        ];
      return [];
    }
    case 'leave':
    case 'return': {
      const status = cib.children.find((child) => child.name === 'status');
      const state = status?.children.find((child) => child.attributes.uname === nodeName(each.node));
      // The node leaves cleanly, so its resources are known to be stopped.
      if (state && each.kind === 'leave') {
        Object.assign(state.attributes, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' });
        const lrm = state.children.find((child) => child.name === 'lrm');
        if (lrm) lrm.children = [{ name: 'lrm_resources', attributes: {}, children: [] }];
      }
      if (state && each.kind === 'return')
        Object.assign(state.attributes, { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' });
      return [];
    }
    case 'target': {
      const pair = byId(cib, `${resourceId(each.resource)}-t`);
      if (pair) pair.attributes.value = each.stopped ? 'Stopped' : 'Started';
      return [];
    }
    case 'fail': {
      if (each.resource >= cluster.resources.length) return [];
      return primitiveIds(cluster, each.resource).map(
        (id) => `${id}_${each.task}_${each.task === 'monitor' ? 10_000 : 0}@${nodeName(each.node)}=1`,
      );
    }
  }
}

describe('whatever the cluster, whatever happens to it', () => {
  for (const { size, options } of sampleSizes(60, Number(process.env.RUNS ?? 300)))
    it(
      `nothing exclusive is active twice, constraints hold, and it comes to rest (${size} cases)`,
      options,
      async () => {
        await fc.assert(
          fc.property(randomCluster, fc.array(change, { maxLength: 5 }), (cluster, changes) => {
            let cib = rest(cluster, parseXml(clusterXml(cluster)), []);
            expectConstraints(cluster, cib);
            for (const each of changes) {
              const next = copyElement(cib);
              const failures = apply(cluster, next, each);
              cib = rest(cluster, next, failures);
              expectConstraints(cluster, cib);
            }
          }),
          { numRuns: size, seed: Number(process.env.SEED ?? 11) },
        );
      },
    );
});
