// The expectations come from "What must hold" in docs/reference/promises.md.

import { describe, expect, test } from 'vitest';
import { colocation, configured, group, primitive } from '../../../analysis/judge/testing';
import type { Baseline } from '../../../analysis/stress/baseline';
import { Fork } from '../../../analysis/stress/fork';
import { Observer } from '../../../analysis/stress/observer';
import type { Machine } from '../../../world/machine';
import type { LabPromise } from '../../format/model';
import { startWorld } from '../../worlds/worlds';
import { condition, later, promiseOf, typed } from '../testing';
import {
  brokenAtRest,
  brokenByMove,
  longestOutage,
  lostGoal,
  lostWrites,
  secondHolder,
  takenDown,
  unserved,
  wrongFencing,
} from './claims';
import type { Copy } from './copy';
import { MESSAGES } from './messages';

const RUNNING = { power: 'running', boot: 1 };

interface Fate extends Partial<Pick<Machine, 'power' | 'boot'>> {
  readonly fencing?: { action: string; ok: boolean };
}

/** A copy in which node1 is untouched. */
function forkWith({ fencing, ...change }: Fate): Fork {
  const machines = { node1: RUNNING, node2: RUNNING };
  const nodes = Object.keys(machines).map((machine) => ({ machine, name: `${machine}.example.com` }));
  const baseline = { world: { machines }, topology: { nodes } };
  const entries = fencing
    ? [{ id: 1, kind: 'pacemaker.fenced', facts: { node: 'node2.example.com', ...fencing } }]
    : [];
  const world = { machines: { ...machines, node2: { ...RUNNING, ...change } } };
  return { baseline, world, observer: { baseline, entries } } as unknown as Fork;
}

const stayingUp = (...staysUp: readonly string[]) => ({ staysUp }) as LabPromise;

describe('staysUp', () => {
  const both = stayingUp('node1', 'node2');

  test.each<[string, Fate]>([
    ['is off', { power: 'off' }],
    ['is frozen', { power: 'paused' }],
    ['has crashed', { power: 'crashed' }],
    ['runs again after a reset', { boot: 2 }],
    ['runs on after fencing by disk', { fencing: { action: 'off', ok: true } }],
  ])('is broken by a machine that %s, if it is named and not excused', (_, fate) => {
    const fork = forkWith(fate);
    expect(takenDown(both, fork, ['node1'])).toEqual({ reason: MESSAGES.takenDown('node2') });
    expect(takenDown(both, fork, ['node2'])).toBeNull();
    expect(takenDown(stayingUp('node1'), fork, [])).toBeNull();
  });

  test.each<[string, Fate]>([
    ['is untouched', {}],
    ['was unfenced', { fencing: { action: 'on', ok: true } }],
    ['could not be fenced', { fencing: { action: 'reboot', ok: false } }],
  ])('is kept by a machine that %s', (_, fate) => {
    expect(takenDown(both, forkWith(fate), [])).toBeNull();
  });
});

const VIP = '10.0.0.1';
/** `data` is a mount beside the address, so it belongs to the promise. `job` and `backup` don't. */
const SHOP = configured(
  [
    group('web', primitive('vip', 'IPaddr2', { ip: VIP }), primitive('vm', 'VirtualDomain')),
    primitive('data', 'Filesystem', { directory: '/srv' }),
    primitive('backup', 'Filesystem', { directory: '/backup' }),
    primitive('job', 'IPaddr2', { ip: '10.0.0.2' }),
    primitive('lone', 'IPaddr2', { ip: '10.0.0.3' }),
  ],
  [colocation('data', 'web'), colocation('job', 'web')],
);

/** A copy that has run from 10 s to 60 s. Its services are well, except as `states` says. */
function shopWith(states: Record<string, object> = {}, addresses: object[] = []): Fork {
  const well = { isUp: true, problem: null, missing: null, downSince: null, outages: [] };
  const observation = {
    services: SHOP.services.map((service) => ({ service, ...well, ...states[service.id] })),
    clusters: [{ configuration: SHOP }],
    guests: [
      { resource: 'vm', domain: 'shop' },
      { resource: 'other', domain: 'mail' },
    ],
    addresses,
  };
  const baseline = {
    world: { now: 10_000, machines: {} },
    topology: SHOP,
    endpoints: [],
    observation,
  } as unknown as Baseline;
  return {
    baseline,
    observer: new Observer(baseline),
    world: { now: 60_000, machines: {} },
    assess: Fork.prototype.assess,
  } as Fork;
}

describe('served', () => {
  const promise = promiseOf({ served: VIP });
  const down = (from: number, to: number) => ({ from: from * 1000, to: to * 1000 });

  test.each([
    [{ web: { isUp: false } }, true],
    [{ web: { missing: 'vm' } }, true],
    [{ data: { isUp: false } }, true],
    [{ backup: { isUp: false }, job: { isUp: false } }, false],
  ])('is broken by %j: %s', async (states, isBroken) => {
    expect(unserved(promise, shopWith(states)) !== null).toBe(isBroken);
    expect((await brokenAtRest(promise, shopWith(states))) !== null).toBe(isBroken);
  });

  test.each([
    ['the longest of several outages', { web: { outages: [down(11, 13), down(20, 27), down(30, 31)] } }, 7],
    ['an outage that goes on', { web: { outages: [down(11, 13)], downSince: 45_000 } }, 15],
    ['an outage from the first instant', { web: { outages: [down(10, 14)] } }, 4],
    ['no outage of an earlier trial', { web: { outages: [down(1, 9)] } }, 0],
    ['only its own services', { data: { downSince: 55_000 }, backup: { downSince: 20_000 } }, 5],
  ])('measures %s', (_, states, seconds) => {
    expect(longestOutage(promise, shopWith(states))).toBe(seconds);
  });
});

describe('oneHolder', () => {
  test.each([
    [VIP, 'active-twice', 'vip', true],
    [VIP, 'active-twice', 'data', true],
    [VIP, 'active-twice', 'shop', true],
    [VIP, 'active-twice', 'mail', false],
    [VIP, 'promoted-twice', 'web', true],
    [VIP, 'two-writers', 'sdb', true],
    ['10.0.0.3', 'two-writers', 'sdb', false],
  ])('of %s is broken by %s %s: %s', (oneHolder, kind, what, isBroken) => {
    const machines = ['node1', 'node2'];
    const harms = [
      { kind: 'active-twice', what: 'backup', machines },
      { kind, what, machines },
    ];
    const copy = { fork: shopWith(), doubles: new Map(Object.entries(harms)) } as unknown as Copy;
    expect(secondHolder({ oneHolder } as LabPromise, copy) !== null).toBe(isBroken);
  });

  test.each([
    ['web', ['node1'], false],
    ['web', ['node1', 'node2'], true],
    ['lone', ['node1', 'node2'], false],
  ])('is broken at rest by the address of %s on %j: %s', async (owner, holders, isBroken) => {
    const fork = shopWith({}, [{ address: VIP, owner, holders }]);
    expect((await brokenAtRest(promiseOf({ oneHolder: VIP }), fork)) !== null).toBe(isBroken);
  });
});

test.each([
  ['web', true],
  ['data', true],
  ['backup', false],
])('keepsWrites is broken by a file that %s has lost: %s', (service, isBroken) => {
  const fork = shopWith();
  fork.observer.lostFiles.set(service, 1);
  expect(lostWrites({ keepsWrites: VIP } as LabPromise, fork, true) !== null).toBe(isBroken);
});

describe('keepsQuorum', () => {
  const node = (members: number[], { quorate = true, power = 'running', cluster = 'east' } = {}) => ({
    cluster,
    power,
    corosync: { quorum: { quorate, members } },
  });

  test.each([
    ['one majority', [node([1, 2]), node([2, 1]), node([3], { quorate: false })], undefined],
    ['no majority', [node([1], { quorate: false })], MESSAGES.noQuorum],
    ['a split brain', [node([1]), node([2])], MESSAGES.twoQuorums],
    ['a frozen node that remembers quorum', [node([1], { power: 'paused' })], MESSAGES.noQuorum],
    ['two sites with quorum', [node([1]), node([2], { cluster: 'west' })], undefined],
    ['a second site without', [node([1]), node([2], { cluster: 'west', quorate: false })], MESSAGES.noQuorum],
    ['no cluster', [], MESSAGES.noQuorum],
  ])('with %s', async (_, machines, reason) => {
    const nodes = machines.map(({ cluster }, at) => ({ cluster, machine: String(at) }));
    const fork = {
      ...shopWith(),
      baseline: { topology: { nodes } },
      world: { machines: { ...machines } },
    } as unknown as Fork;
    expect((await brokenAtRest(promiseOf({ keepsQuorum: true }), fork))?.reason).toEqual(reason);
  });
});

test.each([
  ['fence', ['fence', 'fence'], undefined],
  ['fence_virsh', ['fence'], undefined],
  ['watchdog', [undefined], undefined],
  ['fence', [], MESSAGES.nobodyFenced],
  ['fence', ['fence', 'pdu'], MESSAGES.otherDevice('node2', 'pdu', 'fence')],
  ['fence', [undefined], MESSAGES.otherDevice('node1', 'watchdog', 'fence')],
  ['watchdog', ['fence'], MESSAGES.otherDevice('node1', 'fence', 'watchdog')],
])('fencedBy %s, when the devices %j have fenced a node each', async (fencedBy, devices, reason) => {
  const baseline = { ...forkWith({}).baseline, world: await startWorld('after-practice-pair', 1) };
  const fenceDevices = new Map(devices.map((device, at) => [`node${at + 1}.example.com`, device]));
  const entries = [...fenceDevices.keys()].map((node, id) => ({
    id,
    kind: 'pacemaker.fenced',
    facts: { node, action: 'reboot', ok: true },
  }));
  const copy = { fork: { baseline, observer: { baseline, entries } }, fenceDevices } as unknown as Copy;
  expect(wrongFencing({ fencedBy } as LabPromise, copy)?.reason).toEqual(reason);
});

describe('succeeds', () => {
  test.each([
    [[], true],
    [['node1'], true],
    [['node2'], false],
    [['node1', 'node2'], true],
  ])('is broken by a command that fails on node2, with %j lost: %s', async (lost, isBroken) => {
    const promise = promiseOf({ succeeds: 'node1-2# hostname | grep node1' });
    const fork = { ...shopWith(), world: await startWorld('ready', 1) } as Fork;
    expect((await brokenAtRest(promise, fork, lost)) !== null).toBe(isBroken);
  });

  test.each([
    ['runs(web)# test ! -e /mark', true],
    ['runs(web)# true', false],
    ['runs(web)# false', false],
    ['node1# test ! -e /mark', false],
  ])('%s is broken by a move to where /mark exists: %s', async (succeeds, isBroken) => {
    const before = await startWorld('after-practice-pair', 1);
    const moved = await typed(before, 'touch /mark');
    expect((await brokenByMove(promiseOf({ succeeds, within: 30 }), before, moved)) !== null).toBe(isBroken);
  });
});

describe('keepsGoals', () => {
  test.each([
    ['all', {}, true],
    ['all', { hidden: true }, true],
    ['all', { latched: true }, false],
    ['all', { level: 'extended' }, false],
    [['g0'], {}, false],
    [['g0', 'g1'], { level: 'extended' }, true],
  ])('%j is broken by an unmet goal with %j: %s', async (keepsGoals, fields, isBroken) => {
    const goals = [{ checks: [condition(true)] }, { checks: [condition(true), condition(false)], ...fields }];
    expect((await lostGoal(promiseOf({ keepsGoals }, goals), await startWorld('bare', 1))) !== null).toBe(isBroken);
  });

  test.each([
    [35, false],
    [45, true],
  ])('within 40 s is broken by a goal that returns after %i s: %s', async (seconds, isBroken) => {
    const promise = promiseOf({ keepsGoals: 'all', within: 40 }, [{ succeeds: 'node1# test -e /mark' }]);
    const world = await typed(await startWorld('bare', 1), later(seconds, 'touch /mark'));
    expect((await lostGoal(promise, world)) !== null).toBe(isBroken);
  });
});
