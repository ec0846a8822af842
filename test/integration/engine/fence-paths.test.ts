import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tryFencing } from '../../../src/analysis/diagnosis/fence-trial';
import { fencingCauses } from '../../../src/analysis/diagnosis/fencing';
import { findNode } from '../../../src/analysis/facts/clusters';
import { healthOf } from '../../../src/analysis/health/health';
import { observe } from '../../../src/analysis/judge/observe';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { injectFault } from '../../../src/faults/inject';
import { memoize } from '../../../src/kernel/memoize';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { withoutDiagnosis } from '../../../src/views/stage/diagram';
import { fenceCallsOf, fencingDiagram } from '../../../src/views/stage/fencing/diagram';
import { fencingMessages } from '../../../src/views/stage/fencing/messages';
import type { FencePath } from '../../../src/views/stage/fencing/path-view';
import { callKey, type Probe, probeCall } from '../../../src/views/stage/fencing/probe';
import { probesOf } from '../../../src/views/stage/fencing/try-paths';
import { unfenceableIn, withFailedFencings } from '../../../src/views/stage/fencing/verdict';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';
import { FENCE_SETUPS, type FenceSetup, type FenceSlip } from './fence-slips';

const t = fencingMessages.en;
const SCSI_KEY = '/var/run/cluster/fence_scsi.key';

async function worldAfter(world: World, script = ''): Promise<World> {
  const { run, wait, simulation } = machinesOf(world);
  for (const line of script.split('\n').filter(Boolean)) await run(...(line.split(/# (.*)/, 2) as [string, string]));
  await wait(3);
  return simulation.world;
}

const prepared = memoize(async (name: string) => {
  const { start, setup } = FENCE_SETUPS[name] as FenceSetup;
  return worldAfter(await (start.startsWith('after-') ? startWorld(start, 1) : startOf(start)), setup);
});

async function pathsToNode2(world: World): Promise<readonly FencePath[]> {
  const probes = new Map<string, Probe | null>();
  for (const call of fenceCallsOf(world))
    if (call.node.startsWith('node2')) probes.set(callKey(call), await probeCall(world, call));
  return fencingDiagram(world, t, probes).fencing?.nodes.find(({ machine }) => machine === 'node2')?.paths ?? [];
}

/** The second opinion: the cluster's own fencer is asked, and the machines are watched. */
async function isFenced(world: World): Promise<boolean> {
  const found = findNode(world, 'node2');
  return !!found && (await tryFencing(world, found.cluster, found.node)).is === 'fenced';
}

async function expectMarked(start: World, slips: readonly FenceSlip[]): Promise<void> {
  const [{ hop, says, isWeakness }] = slips as [FenceSlip];
  const script = slips
    .map(({ make }) => make)
    .reverse()
    .join('\n');
  const world = await worldAfter(start, script);
  const [problem] = (await pathsToNode2(world)).flatMap((path) => path.problem ?? []);
  expect
    .soft(problem, script)
    .toMatchObject({ hop, tone: isWeakness ? 'warn' : 'bad', text: expect.stringContaining(says) });
  // That opinion takes any success of fence_scsi on trust.
  const isTakenOnTrust = problem?.isSilent && world.machines.node4?.lio;
  if (!isTakenOnTrust) expect.soft(await isFenced(world), script).toBe(isWeakness ?? false);
}

describe.each(Object.entries(FENCE_SETUPS))('the path of %s', (name, { refusals, others = [] }) => {
  test('leads to its node while nothing is wrong', everydayIf(name === 'pdu' || name === 'virsh'), async () => {
    const world = await prepared(name);
    const used = (await pathsToNode2(world)).filter(({ caption }) => caption !== t.inNoLevel);
    expect(used.length).toBeGreaterThan(0);
    for (const { problem, hops, isTried } of used) {
      expect(problem?.tone).not.toBe('bad');
      expect([isTried, hops.at(-1)?.code]).toEqual([true, 'node2']);
    }
    expect(await isFenced(world)).toBe(true);
  });

  test('is marked at the hop of each slip', everydayIf(name === 'ipmi'), async () => {
    for (const slip of [...refusals, ...others]) await expectMarked(await prepared(name), [slip]);
  });

  test('is marked at the first hop that refuses, whichever slips are made together', RELEASE_ONLY, async () => {
    const start = await prepared(name);
    const property = fc.property(fc.subarray([...refusals], { minLength: 1 }), (slips) => expectMarked(start, slips));
    await fc.assert(property, { seed: 77, numRuns: refusals.length, endOnFailure: true });
  });
});

test.each([
  ['power', [], false],
  ['power watchdog', [t.level(2)], true],
])(
  'with the levels "%s", the picture and the fencer agree about the watchdog',
  RELEASE_ONLY,
  async (levels, captions, works) => {
    const script = `node1# pcs stonith create power fence_virsh ip=192.168.122.1 username=root pcmk_host_list=node2 --disabled
node1# n=0; for id in ${levels}; do pcs stonith level add $((++n)) node2 $id --force; done`;
    const world = await worldAfter(await prepared('watchdog'), script);

    const sound = (await pathsToNode2(world)).filter(({ problem }) => !problem);
    expect(sound.map(({ caption }) => caption)).toEqual(captions);
    expect(await isFenced(world)).toBe(works);
  },
);

/** Gives the kinds of the headline's issues. */
async function expectAgreement(world: World): Promise<string[]> {
  const { state, issues } = healthOf(observe(world), await runFullTrials(world));
  const unfenceable = unfenceableIn(issues);
  const { nodes, notes } = withFailedFencings(fencingDiagram(world, t, await probesOf(world)), unfenceable, t).fencing!;
  for (const { machine, paths } of nodes) {
    const sound = paths.filter(({ problem }) => problem?.tone !== 'bad');
    if (sound.length < paths.length || paths.some(({ problem }) => problem?.endangersData))
      expect(state).not.toBe('healthy');
    if (!unfenceable.includes(machine)) continue;
    expect(sound.filter(({ isTried, hops }) => isTried && !hops.at(-1)?.isIdle)).toEqual([]);
    if (sound.length === paths.length) expect(notes[0]?.text).toContain(machine);
  }
  return issues.map(({ kind }) => kind);
}

describe('the headline and the paths agree', () => {
  test('about a broken level behind one that works', async () => {
    const script = `node1# pcs stonith level clear; for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done
node1# pcs stonith level add 2 node2 pdu-a`;
    expect(await expectAgreement(await worldAfter(await prepared('pdu'), script))).toEqual(['fence-path']);
  });

  test('about a fencing that fails although its agent gets through', async () => {
    const world = await worldAfter(await prepared('virsh'), 'node1# pcs stonith update fence pcmk_reboot_timeout=5s');
    expect(await expectAgreement(world)).toContain('unfenceable');
  });

  test.each(['pdu', 'virsh'])('whichever slips are made with %s', RELEASE_ONLY, async (name) => {
    const { refusals, others = [] } = FENCE_SETUPS[name] as FenceSetup;
    const slips = [...refusals, ...others].map(({ make }) => make);
    const timeouts = fc
      .integer({ min: 1, max: 12 })
      .map((seconds) => `node1# pcs property set stonith-timeout=${seconds}`);
    const spare = 'node1# for n in node1 node2; do pcs stonith level add 3 $n bmc-$n; done';
    const extras = fc.subarray(name === 'pdu' ? [spare] : []);
    const made = fc.tuple(fc.subarray(slips, { maxLength: 2 }), extras, fc.array(timeouts, { maxLength: 1 }));
    const property = fc.property(made, async (lines) => {
      await expectAgreement(await worldAfter(await prepared(name), lines.flat().join('\n')));
    });
    await fc.assert(property, { seed: 77, numRuns: 10, endOnFailure: true });
  });
});

test.each([
  ['lanplus=', 'lanplus'],
  ['username=root', 'has no user root'],
  ['ip=10.0.0.11', 'switches off node1'],
])('the caption tells %s from other slips', async (option, words) => {
  const world = await worldAfter(await prepared('ipmi'), `node1# pcs stonith update bmc-node2 ${option} --force`);
  expect((await fencingCauses(world, 'node2'))[0]?.text.en).toContain(words);
});

test('the caption blames the levels if they leave out the device that covers the node', RELEASE_ONLY, async () => {
  const world = await worldAfter(await prepared('ipmi'), 'node1# pcs stonith level add 1 node2 bmc-node1');
  expect((await fencingCauses(world, 'node2'))[0]?.text.en).toMatch(/levels of node2.*outside them \(bmc-node2\)/);
});

test('a second power supply is seen in a loaded world, whose equal outlets are one object', async () => {
  const script =
    'node1# pcs stonith level clear; pcs stonith level add 1 node2 pdu-a; pcs stonith level add 2 node2 pdu-b';
  const world = await worldAfter(await prepared('pdu'), script);
  const rack = world.rack!;
  const pdus = rack.pdus.map((pdu) => ({ ...pdu, outlets: rack.pdus[0]!.outlets }));
  const [path, next] = await pathsToNode2({ ...world, rack: { ...rack, pdus } });
  expect(path?.problem?.text).toContain('10.0.0.22 still feeds');
  expect(next?.caption).toBe('Level 2: never reached');
});

test('a sound device of a broken level does not end in a fenced machine', RELEASE_ONLY, async () => {
  const [sound] = await pathsToNode2(await worldAfter(await prepared('pdu'), 'node1# pcs stonith disable pdu-b'));
  expect([sound?.problem, sound?.hops.at(-1)?.isIdle]).toEqual([undefined, true]);
});

test('a node without a key is marked, and no missing key counts as passed', RELEASE_ONLY, async () => {
  const script = `node1# sg_persist -o -P -T 5 -K $(cat ${SCSI_KEY}) -S $(sed 's/.$/1/' ${SCSI_KEY}) /dev/sdb`;
  const [path] = await pathsToNode2(await worldAfter(await prepared('scsi'), script));
  expect(path?.hops.find(({ kind }) => kind === 'key')).toMatchObject({ text: 'none', isIdle: true });
  expect(path?.problem).toMatchObject({ hop: 'key', tone: 'warn' });
});

test('a power switch that has answered an unfencing in place of fence_scsi is named', RELEASE_ONLY, async () => {
  const install = 'dnf -qy --enablerepo=highavailability install fence-agents-scsi';
  const script = `node1# ${install}\nnode2# ${install}\nnode3# ${install}
node1# pcs stonith create scsi fence_scsi pcmk_host_list=node1,node2,node3 pcmk_reboot_action=off devices=/dev/sdb meta provides=unfencing; sleep 20`;
  const world = await worldAfter(await startWorld('after-practice-san', 1), script);
  const paths = fencingDiagram(world, t, await probesOf(world)).fencing?.nodes.flatMap((node) => node.paths) ?? [];
  expect(paths.map(({ problem }) => problem?.text)).toContainEqual(expect.stringContaining('kvm can answer'));
});

test('a deleted device leaves every fencer', async () => {
  const { machines } = await worldAfter(await prepared('virsh'), 'node1# pcs stonith delete fence');
  expect([machines.node1, machines.node2].map((each) => each?.pacemaker?.fencer?.devices)).toEqual([{}, {}]);
});

test('a challenge shows what is configured, and not where it leads', async () => {
  const world = await worldAfter(await prepared('ipmi'), 'node1# pcs stonith update bmc-node2 pcmk_host_list=nod2');
  const paths =
    withoutDiagnosis(fencingDiagram(world, t, new Map())).fencing?.nodes.flatMap((node) => node.paths) ?? [];
  expect(paths.map(({ problem, isTried, hops }) => [problem, isTried, hops.at(-1)])).toEqual([
    [undefined, false, { kind: 'machine' }],
    [undefined, false, { kind: 'machine' }],
  ]);
});

test('a fencing waits, fails at the first level, and succeeds at the second', async () => {
  const script = `node1# pcs stonith level clear; pcs stonith level add 1 node2 bmc-node2; pcs stonith level add 2 node2 pdu-a pdu-b
node1# pcs stonith update bmc-node2 password=other pcmk_delay_base=3s --force`;
  const { runtime } = machinesOf(await worldAfter(await prepared('pdu'), script)).simulation;
  runtime.transact((world) => injectFault(world, { kind: 'power', machine: 'node2', action: 'crash' }));
  const seen = new Set<string>();
  for (let tenths = 0; tenths < 200; tenths++) {
    await runtime.run(runtime.world.now + 100);
    const paths = fencingDiagram(runtime.world, t, new Map()).fencing?.nodes[1]?.paths ?? [];
    seen.add(paths.map(({ activity }) => activity?.state ?? '-').join(' '));
  }
  const stages = [
    '- - -',
    'delayed - -',
    'running - -',
    'failed running -',
    'failed succeeded running',
    'failed succeeded succeeded',
  ];
  expect([...seen].filter((each) => stages.includes(each))).toEqual(stages);
});
