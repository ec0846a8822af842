import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSizes } from '../kernel/test-runs';
import type { World } from '../world/world';
import { element } from '../xml/new';
import { byId } from '../xml/walk';
import { changeCib } from './cib/access';
import { hasPacemaker, isDc } from './peers';
import { PacemakerCluster } from './testcluster';

const NODES = ['node1', 'node2', 'node3'] as const;
const ROOT = { user: 'root', uid: 0, gid: 0, groups: [0], client: 'cibadmin' };

type Step =
  | { kind: 'cut'; alone: number }
  | { kind: 'heal' }
  | { kind: 'off'; node: number }
  | { kind: 'on'; node: number }
  | { kind: 'write'; node: number }
  | { kind: 'wait'; ms: number };

const node = fc.integer({ min: 0, max: NODES.length - 1 });
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('cut' as const), alone: node }),
  fc.constant({ kind: 'heal' as const }),
  fc.record({ kind: fc.constant('off' as const), node }),
  fc.record({ kind: fc.constant('on' as const), node }),
  fc.record({ kind: fc.constant('write' as const), node }),
  fc.record({ kind: fc.constant('wait' as const), ms: fc.integer({ min: 50, max: 25_000 }) }),
);

/** The names of the machines that are DC and whose own corosync reports quorum. */
function quorateDcs(world: World): string[] {
  return Object.values(world.machines).flatMap((machine) => {
    if (!hasPacemaker(machine) || !isDc(machine) || machine.corosync?.quorum.quorate !== true) return [];
    return [machine.name];
  });
}

/** Writes a cluster option on a node. Returns its id if the write was acknowledged while the node had quorum. */
function write(cluster: PacemakerCluster, name: string, id: string): string | null {
  const machine = cluster.machine(name);
  if (!hasPacemaker(machine) || machine.pacemaker.cib === null) return null;
  const pair = element('nvpair', { id, name: id, value: '1' });
  const input = element('cluster_property_set', { id: 'cib-bootstrap-options' }, [pair]);
  cluster.kernel.transact((world) =>
    changeCib(world, name, { kind: 'live' }, ROOT, { kind: 'modify', section: 'crm_config', input, allowCreate: true }),
  );
  return machine.corosync?.quorum.quorate ? id : null;
}

function perform(cluster: PacemakerCluster, action: Step, number: number): string | null {
  switch (action.kind) {
    case 'cut': {
      const alone = NODES[action.alone] as string;
      cluster.heal();
      cluster.partition(
        [alone],
        [...NODES].filter((name) => name !== alone),
      );
      return null;
    }
    case 'heal':
      cluster.heal();
      return null;
    case 'off': {
      const name = NODES[action.node] as string;
      if (cluster.machine(name).power === 'running') cluster.powerOff(name);
      return null;
    }
    case 'on': {
      const name = NODES[action.node] as string;
      if (cluster.machine(name).corosync === null) cluster.start(name);
      return null;
    }
    case 'write':
      return write(cluster, NODES[action.node] as string, `x${number}`);
    case 'wait':
      cluster.run(action.ms);
      return null;
  }
}

/** Runs the simulation in 200 ms slices, calling the given check after each. */
function settle(cluster: PacemakerCluster, ms: number, check: () => void): void {
  for (let done = 0; done < ms; done += 200) {
    cluster.run(200);
    check();
  }
}

describe('random faults', () => {
  for (const { size, options } of sampleSizes(10, 40))
    it(
      `never leave two designated controllers that both lead a quorate membership for longer than a handover (${size} cases)`,
      options,
      async () => {
        await fc.assert(
          fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
            const cluster = new PacemakerCluster(3).up();
            let doubled = 0;
            const check = () => {
              doubled = quorateDcs(cluster.world).length > 1 ? doubled + 1 : 0;
              // An isolated node keeps reporting quorum until its token times out, which takes 8 s with three nodes.
              expect(doubled).toBeLessThan(50);
            };
            steps.forEach((action, number) => {
              perform(cluster, action, number);
              settle(cluster, 1000, check);
            });
            settle(cluster, 15_000, check);
            expect(quorateDcs(cluster.world).length).toBeLessThanOrEqual(1);
          }),
          { numRuns: size, seed: 5 },
        );
      },
    );

  for (const { size, options } of sampleSizes(6, 25))
    it(`lose no acknowledged configuration of a majority that stays up (${size} cases)`, options, async () => {
      await fc.assert(
        fc.property(fc.array(node, { minLength: 1, maxLength: 6 }), node, (writers, loner) => {
          const cluster = new PacemakerCluster(3).up();
          const alone = NODES[loner] as string;
          const majority = NODES.filter((name) => name !== alone);
          cluster.partition([alone], majority);
          cluster.run(20_000);
          const kept = writers.flatMap((writer, number) => {
            const name = majority[writer % majority.length] as string;
            const id = write(cluster, name, `x${number}`);
            cluster.run(300);
            return id === null ? [] : [id];
          });
          cluster.heal();
          cluster.run(20_000);
          for (const name of NODES) for (const id of kept) expect(byId(cluster.cib(name), id)).toBeDefined();
        }),
        { numRuns: size, seed: 7 },
      );
    });
});
