/**
 * Random faults on a cluster whose fencing works: nothing may ever be active twice, and after healing all must run again. A schedule
 * that fails is shrunk, and printed as a transcript for `quorate run`. `SCHEDULES=100000 SEED=1 npx vitest run src/engine/fencing`
 * tries more of them, with `NODES=4` on four nodes, with `MINUTES=10` for so long at most.
 */
import fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { injectFault } from '../../src/engine/timeline/fault-label';
import type { Fault } from '../../src/faults/fault';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

const COUNT = Number(process.env.SCHEDULES ?? 200);
const MINUTES = process.env.MINUTES;
const SEED = Number(process.env.SEED ?? 1);

const MACHINES = ['node1', 'node2', 'node3', 'node4'].slice(0, Number(process.env.NODES ?? 3));
const NAMES = MACHINES.map((name) => `${name}.example.com`);

/** As lines of a transcript. */
const SETUP: readonly [machine: string, command: string][] = [
  ['host', 'qemu-img create -f raw /srv/data.img 1G'],
  ...MACHINES.map((name): [string, string] => [
    'host',
    `virsh attach-disk ${name} /srv/data.img vdb --mode shareable --persistent`,
  ]),
  ...MACHINES.map((name): [string, string] => [name, 'dnf install -y fence-agents-virsh; mkdir /data']),
  ['node1', 'mkfs.xfs /dev/vdb'],
  ['node1', `pcs host auth -u hacluster -p centos ${NAMES.join(' ')}`],
  ['node1', `pcs cluster setup demo ${NAMES.join(' ')} --enable --start --wait=120`],
  [
    'node1',
    `pcs stonith create power fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="${MACHINES.map((name) => `${name}.example.com:${name}`).join(';')}"`,
  ],
  ['node1', 'pcs resource create disk ocf:heartbeat:Filesystem device=/dev/vdb directory=/data fstype=xfs --group g'],
  ['node1', 'pcs resource create a ocf:heartbeat:Dummy --group g'],
  ['node1', 'pcs resource create b ocf:pacemaker:Dummy'],
  ['node1', 'pcs resource create c ocf:pacemaker:Dummy clone'],
];

type Line = { readonly fault: Fault } | { readonly wait: number };

const machine = fc.constantFrom(...MACHINES);
const network = fc.constantFrom(undefined, 'internal');
const fault: fc.Arbitrary<Fault> = fc.oneof(
  fc.record({
    kind: fc.constant('power' as const),
    machine,
    action: fc.constantFrom('on', 'off', 'reset', 'crash', 'shutdown', 'reboot', 'freeze', 'thaw'),
  }),
  fc.record({
    kind: fc.constant('cable' as const),
    machine,
    nic: fc.constantFrom('eth0', 'eth1'),
    plugged: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant('split' as const),
    network,
    island: fc.subarray(MACHINES, { minLength: 1, maxLength: 2 }),
  }),
  fc
    .record({
      network,
      ends: fc.shuffledSubarray(MACHINES, { minLength: 2, maxLength: 2 }),
      oneWay: fc.boolean(),
      how: fc.constantFrom({ cut: true }, { loss: 30 }, { delay: 50 }, { flap: { down: 5, up: 8 } }),
    })
    .map(({ network, ends: [from = '', to = ''], oneWay, how }) => ({
      kind: 'link' as const,
      network,
      from,
      to,
      oneWay,
      ...how,
    })),
  fc.record({
    kind: fc.constant('process' as const),
    machine,
    name: fc.constantFrom('corosync', 'pacemakerd', 'pacemaker-controld', 'pacemaker-based', 'pacemaker-fenced'),
    action: fc.constantFrom('kill', 'stop', 'continue'),
  }),
  fc.record({ kind: fc.constant('disk' as const), machine, action: fc.constantFrom('fill', 'slow', 'fast') }),
  fc.record({ kind: fc.constant('fence' as const), machine, state: fc.constantFrom('fails', 'hangs', 'works') }),
  fc.constant({ kind: 'heal' as const }),
);
const line: fc.Arbitrary<Line> = fc.oneof(
  { weight: 3, arbitrary: fault.map((each) => ({ fault: each })) },
  { weight: 2, arbitrary: fc.constantFrom(1, 3, 5, 10, 30, 60).map((wait) => ({ wait })) },
);
const schedule = fc.array(line, { minLength: 1, maxLength: 8 });

/** What an administrator does who wants all back. */
const REPAIR: readonly Line[] = [
  { fault: { kind: 'heal' } },
  { wait: 120 },
  ...MACHINES.map((name): Line => ({ fault: { kind: 'power', machine: name, action: 'on' } })),
  { wait: 120 },
];

async function play(start: World, lines: readonly Line[]): Promise<Simulation> {
  const simulation = Simulation.ofFork(start);
  for (const each of lines) {
    if ('wait' in each) await simulation.runtime.run(simulation.world.now + each.wait * 1000);
    else simulation.runtime.transact((world) => injectFault(world, each.fault));
  }
  return simulation;
}

/** What somebody would type who finds that not all came back by itself: failures are forgotten, and what was stopped starts. */
const BY_HAND = 'pcs cluster start --all --wait=60; pcs resource cleanup; pcs stonith cleanup; sleep 60';

async function isWhole(simulation: Simulation): Promise<boolean> {
  const { stdout } = await simulation.command('node1', 'crm_mon -1 -r');
  const runs = (name: string) => new RegExp(`\\* ${name}\\s.*Started node`).test(stdout);
  return (
    stdout.includes(`Online: [ ${NAMES.join(' ')} ]`) &&
    ['power', 'disk', 'a', 'b'].every(runs) &&
    !/Stopped|FAILED|UNCLEAN/.test(stdout)
  );
}

/** What went wrong; null: nothing did. */
async function problemOf(lines: readonly Line[]): Promise<string | null> {
  const simulation = await play(cluster, [...lines, ...REPAIR]);
  const danger = simulation.world.history.find(({ kind }) => kind.startsWith('danger.'));
  if (danger) return `${danger.kind}: ${danger.facts.what} on ${danger.facts.machines}`;
  if (await isWhole(simulation)) return null;
  await simulation.command('node1', BY_HAND);
  return (await isWhole(simulation)) ? null : 'not whole after healing';
}

/** For `quorate run --world ready FILE`. */
function transcript(lines: readonly Line[]): string {
  const typed = (node: string, cmd: string) => ({ node, cmd, limit: 600 });
  const all = [
    ...SETUP.map(([node, cmd]) => typed(node, cmd)),
    { wait: 30 },
    ...lines,
    ...REPAIR,
    typed('node1', 'crm_mon -1 -r'),
  ];
  return all.map((line) => JSON.stringify(line)).join('\n');
}

let cluster: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  for (const [name, command] of SETUP) {
    const { status, stderr } = await simulation.command(name, command, { limit: 600_000 });
    if (status !== 0) throw new Error(`${command}: ${stderr}`);
  }
  await simulation.runtime.run(simulation.world.now + 30_000);
  cluster = simulation.closed();
}, 120_000);

it(
  'a cluster that fences does nothing twice, and is whole when it has been healed',
  async () => {
    const property = fc.asyncProperty(schedule, async (lines) => {
      const problem = await problemOf(lines);
      if (problem !== null) throw new Error(problem);
    });
    const { failed, counterexample, errorInstance, numRuns } = await fc.check(property, {
      numRuns: COUNT,
      seed: SEED,
      ...(MINUTES && { interruptAfterTimeLimit: Number(MINUTES) * 60_000 }),
    });
    if (MINUTES) process.stdout.write(`${numRuns} schedules\n`);
    if (!failed) return;
    const [lines = []] = counterexample ?? [];
    throw new Error(`schedule ${numRuns}: ${errorInstance}\n${transcript(lines)}`);
  },
  Math.max(120_000, COUNT * 10_000),
);

it('a node that changes sides makes no second quorate partition', async () => {
  const split = (...island: string[]): Line => ({ fault: { kind: 'split', island } });
  expect(await problemOf([split('node2', 'node3'), { wait: 32 }, split('node2'), { wait: 5 }])).toBeNull();
}, 60_000);

it('a node whose kernel has crashed is fenced, and returns by itself', async () => {
  const crash: Line = { fault: { kind: 'power', machine: 'node2', action: 'crash' } };
  expect(await isWhole(await play(cluster, [crash, { wait: 50 }]))).toBe(true);
}, 60_000);
