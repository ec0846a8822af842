/**
 * Random schedules of faults and commands on a running cluster without fencing; then everything is healed, powered on and
 * started, and the cluster must be whole. `SCHEDULES=1000 SEED=1 npx vitest run src/engine/healing` tries more of them.
 */
import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { injectFault } from '../../../src/engine/timeline/fault-label';
import type { Fault } from '../../../src/faults/fault';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const COUNT = Number(process.env.SCHEDULES ?? 12);
const SEED = Number(process.env.SEED ?? 1);
const EXCLUSIVE = ['e1', 'e2', 'e3', 'g1', 'g2'];
/** Nodes that have been in one membership for so long know of each other's resources. */
const ACQUAINTED = 5_000;

type Line = { wait: number } | { fault: Fault } | { node: string; cmd: string };

const long = (number: number) => `node${number}.example.com`;
const numbers = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

function commandsFor(count: number): fc.Arbitrary<string> {
  const node = fc.integer({ min: 1, max: count }).map(long);
  const resource = fc.constantFrom('e1', 'e2', 'e3', 'g', 'c-clone', 'm-clone');
  return fc.oneof(
    fc.constantFrom(
      'killall -9 corosync',
      'killall -9 pacemakerd',
      'killall -9 pacemaker-controld',
      'killall -9 pacemaker-based',
      'killall -9 pacemaker-execd',
      'killall -9 pacemaker-attrd',
      'systemctl restart corosync',
      'systemctl restart pacemaker',
      'systemctl stop pacemaker',
      'pcs cluster stop --force',
      'pcs cluster stop --all',
      'pcs cluster start --all --wait=60',
      'pcs cluster start',
      'pcs quorum unblock --force',
      'pcs resource refresh',
      'pcs resource cleanup',
      'pcs property set maintenance-mode=true',
      'pcs property set maintenance-mode=false',
      'pcs property set no-quorum-policy=ignore',
    ),
    node.map((name) => `pcs node standby ${name}`),
    node.map((name) => `pcs node unstandby ${name}`),
    node.map((name) => `pcs node maintenance ${name}`),
    resource.map((id) => `pcs resource disable ${id}`),
    resource.map((id) => `pcs resource enable ${id}`),
    resource.map((id) => `pcs resource clear ${id}`),
    fc.tuple(fc.constantFrom('e1', 'e2', 'e3', 'g'), node).map(([id, name]) => `pcs resource move ${id} ${name}`),
    fc.tuple(resource).map(([id]) => `crm_resource --fail -r ${id} -N ${long(1)}`),
  );
}

function lineFor(count: number): fc.Arbitrary<Line> {
  const machine = fc.integer({ min: 1, max: count }).map((number) => `node${number}`);
  const machines = numbers(count).map((number) => `node${number}`);
  const pair = fc.shuffledSubarray(machines, { minLength: 2, maxLength: 2 });
  const power = fc.constantFrom('on', 'off', 'reset', 'crash', 'shutdown', 'reboot' as const);
  const island = fc.subarray(machines, { minLength: 1, maxLength: count - 1 });
  const fault: fc.Arbitrary<Fault> = fc.oneof(
    fc.record({ kind: fc.constant('split' as const), network: fc.constant('internal'), island }),
    fc.tuple(pair, fc.boolean()).map(([[from = '', to = '']]) => ({
      kind: 'link' as const,
      network: 'internal',
      from,
      to,
      cut: true,
    })),
    fc.record({ kind: fc.constant('cable' as const), machine, nic: fc.constant('eth1'), plugged: fc.boolean() }),
    fc.record({ kind: fc.constant('power' as const), machine, action: power as fc.Arbitrary<'on'> }),
    fc.constant({ kind: 'heal' as const }),
  );
  return fc.oneof(
    { weight: 4, arbitrary: fault.map((each) => ({ fault: each })) },
    { weight: 2, arbitrary: fc.record({ node: machine, cmd: commandsFor(count) }) },
    { weight: 4, arbitrary: fc.constantFrom(1, 3, 5, 10, 20, 30, 60).map((wait) => ({ wait })) },
  );
}

const schedule = fc
  .constantFrom(3, 4)
  .chain((nodes) =>
    fc.record({ nodes: fc.constant(nodes), lines: fc.array(lineFor(nodes), { minLength: 1, maxLength: 8 }) }),
  );

/** Says which exclusive resource was started while it ran on another member of a partition that had long been one. */
class Watcher {
  readonly problems: string[] = [];
  #seen = 0;
  readonly #places = new Map<string, Set<string>>();
  readonly #members = new Map<string, { members: string; since: number }>();

  look(world: World): void {
    for (const entry of world.history) {
      if (entry.id < this.#seen) continue;
      this.#seen = entry.id + 1;
      const { kind, machine, facts, time } = entry;
      if (machine === null) continue;
      if (kind === 'membership.formed') {
        const members = String(facts.members);
        if (this.#members.get(machine)?.members !== members) this.#members.set(machine, { members, since: time });
      } else if (kind === 'resource.started') this.#started(String(facts.resource), machine, time);
      else if (kind === 'resource.stopped') this.#places.get(String(facts.resource))?.delete(machine);
      else if (kind.startsWith('power.')) this.forget(machine);
    }
  }

  /** Nobody knows what a node still runs whose daemons were killed; without fencing it is started elsewhere. */
  forget(machine: string): void {
    for (const places of this.#places.values()) places.delete(machine);
  }

  #started(resource: string, machine: string, time: number): void {
    const places = this.#places.get(resource) ?? new Set();
    this.#places.set(resource, places);
    const own = this.#members.get(machine);
    for (const other of places) {
      const theirs = this.#members.get(other);
      if (other === machine || !own || !theirs || own.members !== theirs.members) continue;
      if (!EXCLUSIVE.includes(resource) || time - Math.max(own.since, theirs.since) < ACQUAINTED) continue;
      this.problems.push(`t=${time / 1000}: ${resource} started on ${machine} while it runs on ${other}`);
    }
    places.add(machine);
  }
}

async function play(start: World, lines: readonly Line[]): Promise<{ simulation: Simulation; watcher: Watcher }> {
  const simulation = Simulation.ofFork(start);
  const watcher = new Watcher();
  for (const line of lines) {
    if ('wait' in line) await simulation.runtime.run(simulation.world.now + line.wait * 1000);
    else if ('fault' in line) simulation.runtime.transact((world) => injectFault(world, line.fault));
    else if (simulation.world.machines[line.node]?.power === 'running')
      await simulation.command(line.node, line.cmd, { limit: 600_000 });
    watcher.look(simulation.world);
    if ('cmd' in line && line.cmd.startsWith('killall')) watcher.forget(line.node);
  }
  return { simulation, watcher };
}

/** What an administrator does who wants everything back. */
function repair(count: number): Line[] {
  const on = (cmd: string) => ({ node: 'node1', cmd });
  return [
    { fault: { kind: 'heal' } },
    { wait: 180 },
    ...numbers(count).map((n) => ({ fault: { kind: 'power' as const, machine: `node${n}`, action: 'on' as const } })),
    { wait: 180 },
    on('pcs cluster start --all --wait=300'),
    { wait: 60 },
    on('pcs property set maintenance-mode=false'),
    ...numbers(count).map((n) => on(`pcs node unstandby ${long(n)}; pcs node unmaintenance ${long(n)}`)),
    on('pcs resource enable e1 e2 e3 g c-clone m-clone'),
    on('pcs resource cleanup'),
    { wait: 240 },
  ];
}

/** What isn't as it should be in a cluster that nothing is wrong with. */
async function faultsOf(simulation: Simulation, count: number): Promise<string[]> {
  const problems: string[] = [];
  const masters = new Set<string>();
  for (const n of numbers(count)) masters.add((await simulation.command(`node${n}`, 'crmadmin -D 2>&1')).stdout.trim());
  if (masters.size !== 1 || !/node\d/.test([...masters][0] ?? '')) problems.push(`DCs: ${[...masters].join(' | ')}`);
  const { stdout: status } = await simulation.command('node1', 'crm_mon -1 -r');
  if (!status.includes(`Online: [ ${numbers(count).map(long).join(' ')} ]`)) problems.push('not every node is online');
  for (const name of EXCLUSIVE)
    if (!new RegExp(`\\* ${name}\\s.*Started node`).test(status)) problems.push(`${name} isn't started`);
  if (/Stopped:|FAILED|Promoted: \[ \S+ \S+ /.test(status)) problems.push('clones are not whole');
  return problems;
}

const clusters = new Map<number, World>();

beforeAll(async () => {
  const ready = await startWorld('ready', 1);
  for (const count of [3, 4]) {
    const names = numbers(count).map(long).join(' ');
    const on = (cmd: string) => ({ node: 'node1', cmd });
    const { simulation } = await play(ready, [
      on(`pcs host auth -u hacluster -p centos ${names}`),
      on(`pcs cluster setup demo ${names} --enable --start --wait=120`),
      on('pcs property set stonith-enabled=false'),
      ...['e1', 'e2', 'e3'].map((name) => on(`pcs resource create ${name} ocf:pacemaker:Dummy`)),
      on('pcs resource create g1 ocf:pacemaker:Dummy --group g'),
      on('pcs resource create g2 ocf:heartbeat:Dummy --group g'),
      on('pcs resource create c ocf:pacemaker:Dummy clone'),
      on('pcs resource create m ocf:pacemaker:Stateful promotable'),
      { wait: 30 },
    ]);
    clusters.set(count, simulation.world);
  }
}, 120_000);

const split = (...island: string[]): Line => ({ fault: { kind: 'split', network: 'internal', island } });

/** Each was once the end of a cluster. */
const ONCE_FATAL: readonly (readonly [name: string, nodes: number, lines: readonly Line[]])[] = [
  ['a split of five seconds', 3, [split('node1', 'node3'), { wait: 5 }]],
  ['a split into three', 4, [split('node2', 'node3'), { wait: 60 }, split('node1'), { wait: 30 }]],
  ['systemctl restart corosync', 4, [{ wait: 25 }, { node: 'node2', cmd: 'systemctl restart corosync' }, { wait: 10 }]],
  [
    'a boot with the cable out',
    3,
    [
      { fault: { kind: 'cable', machine: 'node2', nic: 'eth1', plugged: false } },
      { fault: { kind: 'power', machine: 'node2', action: 'reset' } },
      { wait: 10 },
    ],
  ],
];

describe('a cluster that is healed', () => {
  it.each(ONCE_FATAL)(
    'is whole again after %s',
    async (_, nodes, lines) => {
      const { simulation, watcher } = await play(clusters.get(nodes) as World, [...lines, ...repair(nodes)]);
      expect([...watcher.problems, ...(await faultsOf(simulation, nodes))]).toEqual([]);
    },
    60_000,
  );

  it(
    'is whole again, whatever happened to it',
    async () => {
      const broken: string[] = [];
      for (const { nodes, lines } of fc.sample(schedule, { numRuns: COUNT, seed: SEED })) {
        const { simulation, watcher } = await play(clusters.get(nodes) as World, [...lines, ...repair(nodes)]);
        const problems = [...watcher.problems, ...(await faultsOf(simulation, nodes))];
        if (problems.length > 0) broken.push(JSON.stringify({ nodes, lines, problems }));
        if (problems.length > 0 && COUNT > 50) console.log(broken.at(-1));
      }
      expect(broken).toEqual([]);
    },
    Math.max(60_000, COUNT * 10_000),
  );
});
