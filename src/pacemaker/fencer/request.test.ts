// In these tests a message takes 2 ms and an agent 200 ms. Query replies therefore arrive at 4 ms, the first agent
// starts at 6 ms, and its result arrives at 208 ms.
import { beforeAll, describe, expect, it } from 'vitest';
import { powerOff } from '../../machine/power';
import { onPeerResult } from './coordinator';
import { endFencer, onFencerRingChange } from './handlers';
import { SUCCESS } from './outcome';
import { Fencers, listed, MACHINES, prepareFencers } from './testfencers';

beforeAll(prepareFencers);

const withPdu = (parameters: Record<string, string> = {}, on?: string[]) =>
  new Fencers({ devices: [listed('pdu', parameters, { on })] });
const FAILING = { fails: 'reboot', pcmk_reboot_retries: '1' };

describe('a fencing', () => {
  it('is pending on every node until the agent has succeeded', () => {
    const test = withPdu().request().runUntil(209);
    expect(MACHINES.flatMap((name) => test.results(name))).toEqual(['pending', 'pending', 'pending']);
    expect(test.notices).toEqual([]);
    test.runUntil(211);
    expect(test.calls).toEqual(['206 node2 pdu reboot n3']);
    expect(MACHINES.flatMap((name) => test.results(name))).toEqual(Array(3).fill('success at 208 by n2'));
    expect(test.notices).toEqual(['211 node1 success', '211 node2 success', '211 node3 success']);
    expect([test.world.queue, test.machine('node1').pacemaker.fencer?.requests]).toEqual([[], []]);
  });

  it('is logged by its leader and its executor, and recorded for the timeline', () => {
    const test = withPdu().request().runUntil();
    const end = "notice: Operation 'reboot' targeting n3 by n2 for admin@n1: OK (complete)";
    expect(test.journal()).toEqual([
      'notice: Client admin wants to fence (reboot) n3 using any device',
      'notice: Requesting peer fencing (reboot) targeting n3',
      "notice: Requesting that n2 perform 'reboot' action targeting n3",
      end,
    ]);
    expect(test.journal('node2')).toEqual(["notice: Operation 'reboot' [77] targeting n3 using pdu returned 0", end]);
    expect(test.world.history.map(({ kind, machine, facts }) => [kind, machine, facts])).toEqual([
      ['pacemaker.fencing', 'node1', { node: 'n3', action: 'reboot', client: 'admin', origin: 'n1' }],
      ['pacemaker.fenced', 'node1', { node: 'n3', action: 'reboot', by: 'n2', ok: true, reason: '' }],
    ]);
  });

  it('fails where no device can fence the target', () => {
    const test = withPdu({ pcmk_host_list: 'n1 n2' }).request().runUntil();
    expect([test.calls, test.results()]).toEqual([[], ['failed at 4 by nobody: No fence device']]);
    const end = "Operation 'reboot' targeting n3 by unknown node for admin@n1: Error occurred (No fence device)";
    expect(test.journal().slice(2)).toEqual([
      "notice: Couldn't find anyone to fence (reboot) n3 using any device",
      `error: ${end}`,
    ]);
    expect(test.journal('node2')).toEqual([`notice: ${end}`]);
    expect(test.world.history.at(-1)?.facts).toMatchObject({ by: '', ok: false });
  });

  it('is tried by each node once, the target last, and fails if all of them fail', () => {
    const test = withPdu(FAILING).request().runUntil();
    expect(test.calls).toEqual(['206 node2 pdu reboot n3', '410 node1 pdu reboot n3', '614 node3 pdu reboot n3']);
    expect(test.results()).toEqual(['failed at 616 by n1']);
    expect(test.journal('node2')[0]).toBe("error: Operation 'reboot' [77] targeting n3 using pdu returned 1");
  });

  it('succeeds through another node where the first cannot reach the device', () => {
    expect(
      withPdu({ ...FAILING, fails: 'node2' })
        .request()
        .runUntil()
        .results(),
    ).toEqual(['success at 412 by n1']);
  });

  it("goes to the node that runs the device's resource, without waiting for a silent node", () => {
    const test = withPdu().hang('node3');
    test.on('node1', (_world, { pacemaker }) => {
      pacemaker.devices = ['pdu'];
    });
    expect(test.request().runUntil().calls).toEqual(['206 node1 pdu reboot n3']);
  });

  it('is executed by one node at a time, although further offers arrive', () => {
    const test = withPdu();
    for (const name of MACHINES)
      test.on(name, (_world, { pacemaker }) => {
        pacemaker.devices = ['pdu'];
      });
    expect(test.request().runUntil().calls).toEqual(['206 node1 pdu reboot n3']);
  });

  it('takes no result from a node that was not asked', () => {
    const test = withPdu().request().runUntil(100);
    const id = test.history()[0]?.id ?? '';
    test.on('node1', (world, machine) => {
      onPeerResult(world, machine, 'node3', { request: id, outcome: SUCCESS });
      onPeerResult(world, machine, 'node2', { request: 'another', outcome: SUCCESS });
    });
    expect(test.runUntil().results()).toEqual(['success at 208 by n2']);
  });
});

describe('a node that is asked to fence itself', () => {
  it('hands the request to a peer', () => {
    const test = withPdu().request({ target: 'n1', delayMs: 1000 });
    expect(test.history()).toMatchObject([{ state: 'pending', origin: 'n1', leader: 'n2' }]);
    test.runUntil();
    expect(test.journal()[1]).toBe('notice: Forwarding self-fencing request to n2');
    expect(test.journal('node2')[0]).toBe('notice: Peer n1 wants to fence (reboot) n1 using any device');
    expect(test.calls).toEqual(['1208 node3 pdu reboot n1']);
  });

  it('does it when it is alone', () => {
    const test = withPdu().isolate('node1').request({ target: 'n1' }).runUntil();
    expect(test.journal()[1]).toBe('warning: Will handle own fencing because no peer can');
    expect([test.calls, test.results('node2')]).toEqual([['206 node1 pdu reboot n1'], []]);
  });

  it('leads its own unfencing', () => {
    const test = withPdu().request({ target: 'n1', action: 'on' }).runUntil();
    expect(test.journal()[1]).toBe('notice: Requesting peer fencing (on) targeting n1');
  });
});

describe('a second request', () => {
  it('joins an equal one of another client, and ends with it', () => {
    const test = withPdu().request({ target: 'n2', client: 'other' }).runUntil(1000);
    test.clearJournals();
    test.request().runUntil(1100).request({ client: 'controller' }).runUntil();
    expect(test.calls.slice(1)).toEqual(['1206 node2 pdu reboot n3']);
    expect(test.results('node2').slice(1)).toEqual(Array(2).fill('success at 1208 by n2'));
    expect(test.journal().filter((line) => /merg/i.test(line))).toEqual([
      "notice: Merging fencing action 'reboot' targeting n3 originating from client controller with identical request from admin@n1",
      "notice: Operation 'reboot' targeting n3 by n2 for controller@n1 (merged): OK (complete)",
    ]);
  });

  it.each([
    ['of the same client', {}, '406 node2 pdu reboot n3'],
    ['for another target', { client: 'other', target: 'n2' }, '206 node3 pdu reboot n2'],
    ['for another action', { client: 'other', action: 'off' }, '406 node2 pdu off n3'],
  ] as const)('%s is carried out by itself', (_what, order, call) => {
    const test = withPdu().request({ target: 'nobody', client: 'first' }).request().request(order).runUntil();
    expect(test.calls).toEqual(['206 node2 pdu reboot n3', call]);
    expect(test.history().map(({ state }) => state)).toEqual(['failed', 'success', 'success']);
  });

  it('does not join one that has just ended', () => {
    const test = withPdu().request().runUntil(209).request({ client: 'other' }).runUntil();
    expect(test.results()).toEqual(['success at 208 by n2', 'success at 417 by n2']);
  });
});

describe('timeouts', () => {
  it('offers are awaited for 1.2 times the timeout', () => {
    const test = withPdu().hang('node2').request().runUntil();
    expect(test.calls).toEqual(['72202 node1 pdu reboot n3']);
    expect(test.journal().join()).not.toContain('timed out');
  });

  it('an agent that takes too long is killed, and no other node is tried', () => {
    const test = withPdu({ takes: '60001' }).request().runUntil();
    expect([test.calls, test.results()]).toEqual([['60006 node2 pdu killed n3'], ['failed at 60008 by n2: Timed Out']]);
    expect(test.history()[0]?.exitReason).toBe('Fence agent did not complete within 60s');
  });

  it("an executor that falls silent fails the fencing after its device's time and all delays", () => {
    const test = withPdu({ pcmk_reboot_timeout: '10s', pcmk_delay_base: '3s' }, ['n2']);
    test
      .request({ target: 'nobody', client: 'first' })
      .request({ delayMs: 2000 })
      .runUntil(100)
      .hang('node2')
      .runUntil();
    expect(test.results()[1]).toBe('failed at 18004 by n1: Timed Out');
    expect(test.history()[1]?.exitReason).toBe('Peer did not return fence result within timeout');
    expect(test.journal()).toContain("notice: Peer's 'reboot' action targeting n3 for client admin timed out");
  });

  it('without levels, all nodes together have the time of the first', () => {
    const test = withPdu().request().runUntil(100).hang('node2').runUntil();
    expect(test.results()).toEqual(['failed at 72005 by n1: Timed Out']);
    expect(test.history()[0]?.exitReason).toMatch(/^Fencing did not complete within a total timeout/);
    expect(test.journal()).toContain("notice: Action 'reboot' targeting n3 for client admin timed out");
    expect(test.notices.filter((notice) => notice.includes('success'))).toEqual([]);
  });

  it('end with the fencer, while those of other nodes go on', () => {
    const test = withPdu().request().request({ target: 'n1' }, 'node2').runUntil(100);
    test.on('node1', endFencer);
    expect(test.history()).toEqual([]);
    expect(test.world.queue.filter(({ machine }) => machine === 'node1')).toEqual([]);
    expect(test.runUntil().results('node2')).toEqual(['success at 208 by n3', 'pending']);
  });
});

describe('a delay', () => {
  it("of the request is added to the device's own, for the first node only", () => {
    const test = withPdu({ ...FAILING, fails: 'node2', pcmk_delay_base: '1s' })
      .request({ delayMs: 5000 })
      .runUntil();
    expect(test.calls).toEqual(['6206 node2 pdu reboot n3', '7410 node1 pdu reboot n3']);
    expect(test.journal('node2')[0]).toBe("notice: Delaying 'reboot' action targeting n3 using pdu for 6s");
  });

  it('of null turns off those of all devices', () => {
    const test = withPdu({ ...FAILING, fails: 'node2', pcmk_delay_base: '9s' })
      .request({ delayMs: null })
      .runUntil();
    expect(test.calls).toEqual(['206 node2 pdu reboot n3', '410 node1 pdu reboot n3']);
  });
});

describe('messages', () => {
  const setTotem = (test: Fencers, change: object) =>
    test.on('node1', (_world, { corosync }) => void Object.assign(corosync?.totem ?? {}, change));

  it.each([
    [{ tokenMissingSince: 1 }, { tokenMissingSince: null }],
    [{ synchronizing: true }, { synchronizing: false }],
  ])('wait during %j, and go on by themselves', (during, after) => {
    const test = withPdu();
    setTotem(test, during);
    expect(test.request().runUntil(1000).results('node2')).toEqual([]);
    setTotem(test, after);
    expect(test.runUntil().results()).toEqual(['success at 1210 by n2']);
  });

  it('wait for the next ring while one is being formed', () => {
    const test = withPdu();
    setTotem(test, { state: 'gather' });
    test.request().runUntil(1000);
    setTotem(test, { state: 'operational' });
    expect(test.runUntil(2000).results('node2')).toEqual([]);
    test.on('node1', (world) => onFencerRingChange(world, 'node1'));
    expect(test.runUntil().calls).toEqual(['2206 node2 pdu reboot n3']);
    expect(test.machine('node1').pacemaker.fencer?.outbox).toEqual([]);
  });

  it('do not reach a node that has left the partition', () => {
    const test = withPdu().request().runUntil(5).isolate('node2').runUntil(1000);
    expect([test.calls, test.results()]).toEqual([[], ['pending']]);
  });
});

it('an offer that comes after the end changes nothing', () => {
  const test = new Fencers({
    devices: [listed('pdu', {}, { on: ['n1'] }), { id: 'slow', parameters: { takes: '900' }, on: ['n2'] }],
  });
  test.on('node1', (_world, { pacemaker }) => {
    pacemaker.devices = ['pdu'];
  });
  expect(test.request().runUntil().results()).toEqual(['success at 208 by n1']);
});

describe.each([
  ['its messages travel', 1],
  ['its agent waits for a delay', 500],
  ['its agent runs', 1100],
])('a node that fences by itself, while %s,', (_when, ms) => {
  const interrupted = () => withPdu({}, ['n1']).request({ delayMs: 1000 }).runUntil(ms);

  it('leaves nothing behind when it loses power', () => {
    const test = interrupted();
    test.on('node1', (world) => powerOff(world, 'node1'));
    expect(test.world.queue.filter(({ type }) => type.startsWith('fencer.'))).toEqual([]);
  });

  it('fences nobody after its Pacemaker has ended', () => {
    const test = interrupted();
    test.on('node1', (_world, machine) => void Object.assign(machine, { pacemaker: null }));
    expect([test.runUntil().calls, test.notices]).toEqual([[], []]);
  });
});
