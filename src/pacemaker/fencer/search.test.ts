import { beforeAll, describe, expect, it } from 'vitest';
import { askDevice, askDevicesFor, takeAnswer } from './client';
import { Fencers, listed, prepareFencers, type TestDevice } from './testfencers';

beforeAll(prepareFencers);

const cluster = (...devices: TestDevice[]) => new Fencers({ devices });
const ask = (test: Fencers, target: string) =>
  test.on('node1', (world, machine) => askDevicesFor(world, machine, target, 10_000, test.agents));
const answerTo = (test: Fencers, key: string | null) =>
  test.on('node1', (_world, machine) => takeAnswer(machine, key ?? ''));

/** Queries node1 at the given time for the devices that can fence a target, and allows ten seconds for the reply. */
function devicesFor(test: Fencers, target: string, at = 0): string[] | undefined {
  const key = ask(test.runUntil(at), target);
  return answerTo(test.runUntil(at + 10_000), key)
    ?.stdout.split('\n')
    .filter(Boolean)
    .sort();
}

it('static lists are answered at once, without running an agent', () => {
  const test = cluster(
    listed('list', { pcmk_host_list: 'n3' }),
    listed('longer-name', { pcmk_host_list: 'n33' }),
    { id: 'map', parameters: { pcmk_host_map: 'n3:1' } },
    { id: 'any', parameters: { pcmk_host_check: 'none' } },
  );
  const key = ask(test, 'n3');
  const answer = answerTo(test, key);
  expect([answer?.ok, answer?.rc, answer?.stdout.split('\n').sort()]).toEqual([true, 0, ['any', 'list', 'map']]);
  expect([answerTo(test, key), test.runUntil().calls]).toEqual([undefined, []]);
});

describe('a device that lists its targets', () => {
  // The ages are those of test/recordings/operations/fence-agent-calls.jsonl.
  it('is asked again after a minute', () => {
    const test = cluster({ id: 'pdu', parameters: { prints: 'n2 n3' } });
    expect([devicesFor(test, 'n3'), devicesFor(test, 'n1', 10_000), devicesFor(test, 'n2', 55_000)]).toEqual([
      ['pdu'],
      [],
      ['pdu'],
    ]);
    expect([test.calls, test.parameters]).toEqual([['200 node1 pdu list'], [{ prints: 'n2 n3' }]]);
    const later = cluster({ id: 'pdu' });
    devicesFor(later, 'n3');
    devicesFor(later, 'n3', 63_000);
    expect(later.calls).toHaveLength(2);
  });

  it('is searched for the plug that the map gives', () => {
    const test = cluster({
      id: 'pdu',
      parameters: { pcmk_host_check: 'dynamic-list', pcmk_host_map: 'n3:7', prints: '7' },
    });
    expect(devicesFor(test, 'n3')).toEqual(['pdu']);
  });

  it('is waited for, together with all others', () => {
    const test = cluster(
      { id: 'quick', parameters: { prints: 'n3' } },
      { id: 'slow', parameters: { prints: 'n3', takes: '900' } },
    );
    const key = ask(test, 'n3');
    expect(answerTo(test.runUntil(899), key)).toBeUndefined();
    expect(answerTo(test.runUntil(900), key)?.stdout.split('\n')).toHaveLength(2);
  });

  it('answers one question while it is still busy with another', () => {
    const test = cluster({ id: 'pdu', parameters: { prints: 'n3' } });
    const [first] = [ask(test, 'n3'), ask(test, 'n2')];
    expect(answerTo(test.runUntil(200), first)?.stdout).toBe('pdu');
  });

  it("is asked for each target's status once its list has failed", () => {
    const test = cluster({ id: 'pdu', parameters: { fails: 'list', prints: 'n3', pcmk_list_retries: '1' } });
    expect([devicesFor(test, 'n3'), devicesFor(test, 'n3', 10_000)]).toEqual([[], ['pdu']]);
    expect(test.calls).toEqual(['200 node1 pdu list', '10200 node1 pdu status n3']);
    expect(test.journal()).toEqual(['notice: Disabling port list queries for pdu (1): Agent returned error']);
  });

  it('keeps listing if pcmk_host_check says so', () => {
    const test = cluster({ id: 'pdu', parameters: { fails: 'list', pcmk_host_check: 'dynamic-list' } });
    expect([devicesFor(test, 'n3'), test.journal()]).toEqual([[], []]);
  });

  it('keeps its last list when a later one fails', () => {
    const test = cluster({ id: 'pdu', parameters: { prints: 'n3' } });
    devicesFor(test, 'n3');
    test.on('node1', (_world, { pacemaker }) => {
      pacemaker.fencer!.devices.pdu!.hosts!.at = -60_000;
    });
    const key = test.on('node1', (world, machine) => askDevicesFor(world, machine, 'n3', 100, test.agents));
    expect([answerTo(test.runUntil(), key)?.stdout, test.journal()]).toEqual(['pdu', []]);
  });

  it('is not offered if it is removed before it has answered', () => {
    const test = cluster({ id: 'pdu', parameters: { prints: 'n3' } });
    const key = ask(test, 'n3');
    test.runUntil(100).configure({});
    expect(answerTo(test.runUntil(), key)?.stdout).toBe('');
  });
});

it.each([
  ['on', {}, ['pdu']],
  ['off', { fails: 'status', rc: '2' }, ['pdu']],
  ['unknown', { fails: 'status' }, []],
])('a device that is asked for the status of a plug that is %s', (_what, parameters, devices) => {
  expect(devicesFor(cluster({ id: 'pdu', type: 'fence_switch', parameters }), 'n3')).toEqual(devices);
});

it('only the target is asked about a device that it must turn on itself', () => {
  const test = cluster({ id: 'disk', type: 'fence_disk', parameters: { prints: 'n3' } })
    .request({ action: 'on' })
    .runUntil();
  expect(test.calls).toEqual(['202 node3 disk list', '406 node3 disk on n3']);
});

describe('a device that a client has monitored', () => {
  const monitor = (test: Fencers, device = 'pdu') =>
    test.on('node1', (world, machine) => askDevice(world, machine, device, 'monitor', 10_000, test.agents));
  const executor = (test: Fencers) => test.runUntil(5000).request().runUntil().history()[0]?.delegate;

  it("gives the client its agent's result", () => {
    const test = cluster(listed('pdu', { prints: 'fine' }), listed('broken', { fails: 'monitor', rc: '5' }));
    const keys = [monitor(test), monitor(test, 'broken')];
    test.runUntil();
    expect(keys.map((key) => answerTo(test, key))).toEqual([
      { ok: true, rc: 0, stdout: 'fine' },
      { ok: false, rc: 5, stdout: '' },
    ]);
    expect(monitor(test, 'unknown')).toBeNull();
  });

  it.each([
    ['is preferred on that node', {}, 'n1'],
    ['is not, if the monitor failed', { fails: 'monitor' }, 'n2'],
  ])('%s', (_what, parameters, node) => {
    const test = cluster(listed('pdu', parameters));
    monitor(test);
    expect(executor(test)).toBe(node);
  });

  it('must answer again after the configuration has changed', () => {
    const test = cluster(listed('pdu'));
    monitor(test);
    test.runUntil(1000).configure({ devices: [listed('pdu')] });
    expect(executor(test)).toBe('n2');
  });

  it('keeps the 20 newest answers that nobody has collected', () => {
    const test = cluster(listed('pdu'));
    const keys = test.on('node1', (world, machine) =>
      Array.from({ length: 21 }, () => askDevicesFor(world, machine, 'n3', 10_000, test.agents)),
    );
    expect(Object.keys(test.machine('node1').pacemaker.fencer?.answers ?? {})).toEqual(keys.slice(1));
  });
});

it.each(['fence_test', 'fence_switch'])('a device of %s that has answered a search counts as verified', (type) => {
  const test = cluster({ id: 'pdu', type, parameters: { prints: 'n3' } });
  devicesFor(test, 'n3');
  expect(test.machine('node1').pacemaker.fencer?.devices.pdu?.verified).toBe(true);
});
