import { beforeAll, describe, expect, it } from 'vitest';
import type { Fault } from '../../src/faults/fault';
import type { World } from '../../src/world/world';
import { durableWrite, recoveryViolations } from './checkers';
import { clusterSetup } from './cluster-setup';
import type { Configuration } from './configuration';
import { play, type Step, setUp } from './driver';
import { fencingViolations } from './searches/fencing';

const PLAIN: Configuration = {
  nodes: 3,
  quorum: 'default',
  tokenMs: 3000,
  fencing: 'virsh',
  fenceDelay: 'none',
  fenceAction: 'reboot',
  noQuorumPolicy: 'stop',
  stickiness: 0,
  resources: ['clone'],
  storage: 'disk',
};
const { world, commands, machines, resources } = clusterSetup(PLAIN);

let cluster: World;
beforeAll(async () => {
  cluster = await setUp(world, commands);
});

const violationsOf = async (...steps: Step[]) => (await fencingViolations(PLAIN, cluster, steps)).join('\n');
const fault = (each: Fault): Step => ({ fault: each });
const split = (...island: string[]) => fault({ kind: 'split', island });
const everywhere = (cmd: string) => machines.map((node) => ({ node, cmd }));

it('a node that changes sides makes no second quorate partition', async () => {
  expect(await violationsOf(split('node2', 'node3'), { wait: 32 }, split('node2'), { wait: 5 })).toBe('');
});

it('a node whose kernel has crashed is fenced, and returns by itself', async () => {
  const simulation = await play(cluster, [fault({ kind: 'power', machine: 'node2', action: 'crash' }), { wait: 50 }]);
  expect(await recoveryViolations(simulation, machines, resources)).toEqual([]);
});

describe('the checkers report', () => {
  it('a split brain once fencing and quorum are turned off', async () => {
    const unsafe = { node: 'node1', cmd: 'pcs property set stonith-enabled=false no-quorum-policy=ignore' };
    const found = await violationsOf(unsafe, split('node1'), { wait: 60 });
    expect(found).toContain('active-twice: service');
    expect(found).toContain('mounted-twice');
  });

  it('a synced file that is gone', async () => {
    const writes = machines.map((node) => durableWrite(node, 'kept'));
    expect(await violationsOf(...writes, ...everywhere('rm -f /data/kept'))).toContain('synced file kept is missing');
  });

  it('a resource that does not come back', async () => {
    expect(await violationsOf({ node: 'node1', cmd: 'pcs resource disable service' })).toContain(
      'service is not started',
    );
  });
});
