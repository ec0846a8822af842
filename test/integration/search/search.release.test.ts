import { expect, test } from 'vitest';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { faultsIn } from '../../../src/analysis/stress/faults';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Explorer } from '../../../src/search/explorer';
import type { SearchWorker } from '../../../src/search/protocol';
import { SEARCHED } from '../../../src/search/schedule';
import { search } from '../../../src/search/search';
import { searchWorker } from '../../../src/search/worker';
import { healthy } from '../analysis/planted';
import { after } from '../stress-runs';

const practice = (name: string, ...lines: string[]) => after(startWorld(`after-practice-${name}`, 1), ...lines);
const explorerOf = async (name: string, ...lines: string[]) =>
  new Explorer(await baselineOf(await practice(name, ...lines)));

const powerOff = (machine: string) => ({ kind: 'power-off', machine }) as const;
const split = { kind: 'split', sides: [['node1'], ['node2']] } as const;
const kill = { kind: 'kill', resource: 'vip' } as const;

test('a node that resumes after the others have written to GFS2 does not corrupt it', async () => {
  const baseline = await baselineOf({ ...(await healthy('gfs2')), lab: undefined });
  const first = { kind: 'freeze', machine: baseline.topology.nodes[0]?.machine ?? '' } as const;
  const trial = await new Explorer(baseline).try({ first, second: { kind: 'repair', of: first } }, 2500);
  expect(trial).toMatchObject({ harms: [], excused: [], end: 'played' });
});

test.each([
  ['a resource restarts', kill],
  ['a node joins', { kind: 'reboot', machine: 'node1' } as const],
])('losing the DC while %s does no harm', async (_, first) => {
  const explorer = await explorerOf('qdevice', 'node1# pcs resource delete website');
  const pair = { first, second: powerOff('node2') };
  const { moments } = await explorer.recovery(pair);
  expect(moments.length).toBeGreaterThan(5);
  const states = new Map();
  for (const atMs of moments) expect((await explorer.try(pair, atMs, states))?.harms).toEqual([]);
});

test('a reset of the quorum device excuses no outage', async () => {
  const explorer = await explorerOf('qdevice', 'node1# pcs property set no-quorum-policy=suicide stonith-action=off');
  const first = { kind: 'quorum-device-reset', machine: 'qdevice' } as const;
  expect(faultsIn(explorer.baseline, SEARCHED)).toContainEqual(first);
  expect((await explorer.try({ first, second: split }, 1000))?.harms).toContainEqual({ kind: 'no-node-left' });
  expect((await explorer.try({ first, second: split }, 120_000))?.harms).toEqual([]);
});

const RESET_THEN_ALONE = { first: { kind: 'reset', machine: 'node1' }, second: powerOff('node2') } as const;
const WAIT_FOR_ALL =
  'node1# pcs cluster stop --all && pcs quorum update wait_for_all=1 && pcs cluster start --all --wait';

// As corosync 3.1.7 showed: a lone node expects 2 votes, and the device casts the second.
test('wait_for_all does not hold back a node that starts beside an ffsplit device', async () => {
  const explorer = await explorerOf('qdevice', WAIT_FOR_ALL);
  expect(await explorer.try(RESET_THEN_ALONE, 1000)).toMatchObject({ harms: [], excused: [{ kind: 'no-node-left' }] });
});

test('wait_for_all excuses an outage only where the quorum needs it', async () => {
  const optional = await explorerOf('qdevice', 'node1# pcs quorum device update model algorithm=lms', WAIT_FOR_ALL);
  expect((await optional.try(RESET_THEN_ALONE, 1000))?.harms).toEqual([{ kind: 'stays-down', service: 'web' }]);
  const needed = await explorerOf('pair', 'node1# pcs cluster enable --all');
  expect(await needed.try(RESET_THEN_ALONE, 1000)).toMatchObject({
    harms: [],
    excused: expect.arrayContaining([{ kind: 'stays-down', service: 'web' }]),
  });
});

test('a cure that removes two findings makes them one', async () => {
  const ask = searchWorker();
  const settings = 'node1# pcs property set stonith-action=off && pcs resource meta vip migration-threshold=1';
  await ask({ world: await practice('pair', 'node1# pcs cluster enable --all', settings) });
  const leads = [{ kind: 'freeze', machine: 'node2' } as const, split].map((first) => ({
    first,
    second: kill,
    atMs: 0,
  }));
  const { findings = [] } = await ask({ kind: 'stays-down', leads, findsCures: true });
  expect(findings.map(({ cause }) => cause?.text.en)).toEqual([
    'migration-threshold is set to 1 instead of its default.',
  ]);
});

test('a write that only one replica has keeps its run from being merged', async () => {
  const { machines } = await practice('drbd');
  const edits = [machines.node1, machines.node2].map((machine) => {
    const addressOn = (nic: string) => machine?.network.nics.find(({ name }) => name === nic)?.addresses[0]?.address;
    return `s/${addressOn('eth1')}/${addressOn('eth0')}/`;
  });
  const explorer = await explorerOf(
    'drbd',
    `node1,node2# sed -i '${edits.join(';')}' /etc/drbd.d/r0.res && drbdadm adjust r0`,
  );
  const first = { kind: 'link', machine: 'node1', peers: ['node2'], network: 'default' } as const;
  const [pair, states] = [{ first, second: powerOff('node1') }, new Map()];
  expect((await explorer.try(pair, 0, states))?.harms).toEqual([]);
  expect((await explorer.try(pair, 30_000, states))?.harms).toMatchObject([{ kind: 'lost-writes' }]);
});

test.each([
  [
    'pcs resource update vip op monitor interval=10s on-fail=standby',
    { first: kill, second: powerOff('node2'), atMs: 20_000 },
    'on-fail is set to standby instead of its default.',
  ],
  // With the cure, both nodes are still down for a moment, which must not count against it.
  [
    'pcs property set dc-deadtime=10min',
    { first: { kind: 'freeze', machine: 'node1' } as const, second: powerOff('node2'), atMs: 14_000 },
    'dc-deadtime is set to 10min instead of its default.',
  ],
])('the cause is found by undoing %s', async (command, lead, cause) => {
  const ask = searchWorker();
  const harmless = 'node1# pcs resource delete website && pcs property set batch-limit=20';
  await ask({ world: await practice('qdevice', harmless, `node1# ${command}`) });
  const { findings = [] } = await ask({ kind: 'stays-down', leads: [lead], findsCures: true });
  expect(findings.map((finding) => finding.cause?.text.en)).toEqual([cause]);
});

test('a search that is cancelled while it explains keeps its finding, and tries no cure', async () => {
  const worker = searchWorker();
  let resumed = 0;
  const counted: SearchWorker = (request) => {
    if ('resume' in request) resumed++;
    return worker(request);
  };
  const result = await search([counted], await practice('unfenced'), { budget: 5, isCancelled: () => resumed > 0 });
  expect(result).toMatchObject({ isCancelled: true, findings: [{ harm: { kind: 'active-twice' }, cause: undefined }] });
  expect(resumed).toBe(1);
});

test('a cure that needs other hardware is given as advice', async () => {
  const ask = searchWorker();
  await ask({ world: await startWorld('after-rack', 1) });
  const leads = [{ first: powerOff('node2'), second: { kind: 'kill', resource: 'web' } as const, atMs: 1000 }];
  const { findings: [finding] = [] } = await ask({ kind: 'stays-down', leads, findsCures: true });
  expect(finding?.cause).toBeUndefined();
  expect(finding?.advice?.en).toMatch(/^A BMC loses its power.*second fencing level/);
});

test('a fence delay that only moves a narrow window is no cure, nor is removing the delay', async () => {
  const ask = searchWorker();
  const delay = 'node1# pcs property set priority-fencing-delay=10s && pcs resource meta website priority=5';
  await ask({ world: await practice('pair', 'node1# pcs stonith update fence pcmk_delay_base=', delay) });
  const first = { kind: 'isolate', machine: 'node1' } as const;
  const leads = [16_000, 16_400, 16_800].map((atMs) => ({
    first,
    second: { kind: 'repair', of: first } as const,
    atMs,
  }));
  const { findings = [] } = await ask({ kind: 'no-node-left', leads, findsCures: true });
  expect(findings.map(({ cause }) => cause?.commands)).toEqual([undefined]);
  expect(findings[0]?.advice?.en).toMatch(/Add a quorum device/);
});

test('a node that fencing leaves off counts as lost', async () => {
  const settings = 'node1# pcs property set stonith-action=off && pcs constraint location web avoids node3';
  const explorer = await explorerOf('san', settings);
  const second = faultsIn(explorer.baseline, SEARCHED).find(
    (each) => each.kind === 'storage-path' && each.machine === 'node2',
  );
  expect(await explorer.try({ first: { kind: 'freeze', machine: 'node1' }, second }, 0)).toMatchObject({
    harms: [],
    excused: expect.arrayContaining([{ kind: 'stays-down', service: 'web' }]),
  });
});
