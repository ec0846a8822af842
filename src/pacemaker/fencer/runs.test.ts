import { beforeAll, describe, expect, it } from 'vitest';
import { Fencers, listed, prepareFencers, type TestDevice } from './testfencers';

beforeAll(prepareFencers);

/** Builds a cluster in which only node1 has the devices. Its first agent starts at 6 ms and takes 200 ms. */
const onOneNode = (...devices: TestDevice[]) =>
  new Fencers({ devices: devices.map((each) => ({ ...each, on: ['n1'] })) });
const pdu = (parameters: Record<string, string> = {}, type?: string) => onOneNode(listed('pdu', parameters, { type }));
const times = ({ calls }: Fencers) => calls.map((call) => Number.parseInt(call, 10));

describe('an agent that fails', () => {
  it.each([
    ['once more after a second', {}, [206, 1406]],
    ['as often as pcmk_reboot_retries says', { pcmk_reboot_retries: '3' }, [206, 1406, 2606]],
    // Both cases are from test/recordings/operations/fence-agent-calls.jsonl.
    ['again after 26 of its 40 s', { takes: '26000', pcmk_reboot_timeout: '40' }, [26_006, 40_006]],
    ['no more after 29 s', { takes: '29000', pcmk_reboot_timeout: '40' }, [29_006]],
  ])('is run %s', (_what, parameters, expected) => {
    const test = pdu({ fails: 'reboot', ...parameters })
      .request()
      .runUntil();
    expect([times(test), test.history()[0]?.state]).toEqual([expected, 'failed']);
  });

  it('has its error output logged, unlike one that succeeds', () => {
    const complaints = (parameters: Record<string, string>) =>
      pdu({ pcmk_reboot_retries: '1', ...parameters })
        .request()
        .runUntil()
        .journal()
        .filter((line) => line.includes('stderr'));
    expect(complaints({ fails: 'reboot', complains: 'no route&#10;giving up&#10;' })).toEqual([
      'warning: fence_test[77] stderr: [ no route ]',
      'warning: fence_test[77] stderr: [ giving up ]',
    ]);
    expect([complaints({ complains: 'slow' }), complaints({ fails: 'reboot' })]).toEqual([[], []]);
  });

  it("is followed by the node's other devices, until one succeeds", () => {
    const broken = (id: string) => listed(id, { fails: 'reboot', pcmk_reboot_retries: '1' });
    expect(times(onOneNode(broken('a'), broken('b'), broken('c')).request().runUntil())).toEqual([206, 406, 606]);
    expect(times(onOneNode(listed('a'), listed('b')).request().runUntil())).toEqual([206]);
  });
});

it('an agent that is not installed fences nobody', () => {
  const test = pdu({}, 'fence_absent').request().runUntil();
  expect(test.results()).toEqual(['failed at 8 by n1']);
  expect(test.journal()).toContain("error: Operation 'reboot' [0] targeting n3 using pdu returned 1");
});

it.each([
  [{ takes: '5000' }, '5006 node1 pdu reboot n3', 'success'],
  [{ takes: '5001' }, '5006 node1 pdu killed n3', 'failed'],
  [{ takes: 'forever' }, '5006 node1 pdu killed n3', 'failed'],
  [{ again: '4800' }, '5006 node1 pdu reboot n3', 'success'],
  [{ again: '4801' }, '5006 node1 pdu killed n3', 'failed'],
])('with a pcmk_reboot_timeout of 5s, an agent with %j ends as %s', (parameters, call, state) => {
  const test = pdu({ pcmk_reboot_timeout: '5s', ...parameters })
    .request()
    .runUntil();
  expect([test.calls, test.history()[0]?.state]).toEqual([[call], state]);
});

it('an agent that waits for something else ends when that wakes it', () => {
  const test = pdu({ takes: 'forever' }).request().runUntil(300).wakeAgent().runUntil(305);
  expect([test.calls, test.results(), test.world.queue]).toEqual([
    ['300 node1 pdu reboot n3'],
    ['success at 302 by n1'],
    [],
  ]);
});

it('an agent that cuts the power of its own machine reports nothing', () => {
  const test = pdu({ cuts: 'node1' }).request({}, 'node2').runUntil(1000);
  expect([test.machine('node1').power, test.results('node2')]).toEqual(['off', ['pending']]);
});

describe('pcmk_action_limit', () => {
  it.each([
    [{}, [206, 406, 606]],
    [{ pcmk_action_limit: '2' }, [206, 206, 406]],
    [{ pcmk_action_limit: '-1' }, [206, 206, 206]],
  ])('of %j lets runs end at %j', (parameters, expected) => {
    expect(times(pdu(parameters).request().request().request().runUntil())).toEqual(expected);
  });

  it('counts for each device by itself', () => {
    const test = onOneNode(listed('a', { pcmk_host_list: 'n2' }), listed('b', { pcmk_host_list: 'n3' }));
    expect(times(test.request({ target: 'n2' }).request().runUntil())).toEqual([206, 206]);
  });

  it('leaves a run alone when a parallel one ends', () => {
    expect(times(pdu({ pcmk_action_limit: '2' }).request().request({ delayMs: 100 }).runUntil())).toEqual([206, 306]);
  });

  it('starts a run whose delay ends just as the device becomes free', () => {
    expect(times(pdu().request().request({ delayMs: 200 }).runUntil())).toEqual([206, 406]);
  });

  it('holds the device between two attempts', () => {
    expect(times(pdu({ fails: 'reboot' }).request().request({ action: 'off' }).runUntil())).toEqual([206, 1406, 1606]);
  });

  it('does not cut a delay short when the device becomes free', () => {
    expect(times(pdu().request({ delayMs: 5000 }).request({ action: 'off' }).runUntil())).toEqual([206, 5206]);
  });
});

describe('unfencing', () => {
  const disk = (id: string, parameters = {}) =>
    listed(id, { pcmk_on_retries: '1', ...parameters }, { type: 'fence_disk', meta: { provides: 'unfencing' } });

  it('is done by the target itself, with every device that provides it', () => {
    const test = new Fencers({ devices: [disk('a'), disk('b')] }).request({ action: 'on' }).runUntil();
    expect(test.calls.map((call) => call.replace(/^\d+ /, '')).sort()).toEqual(['node3 a on n3', 'node3 b on n3']);
    expect(test.results()).toEqual(['success at 408 by n3']);
  });

  it('fails as soon as one of those devices fails', () => {
    const test = new Fencers({ devices: [disk('a', { fails: 'on' }), disk('b', { fails: 'on' })] });
    expect([times(test.request({ action: 'on' }).runUntil()), test.history()[0]?.state]).toEqual([[206], 'failed']);
  });

  it('needs only one device where none provides it, as fencing does', () => {
    expect(times(onOneNode(listed('a'), listed('b')).request({ action: 'on' }).runUntil())).toEqual([206]);
    expect(times(onOneNode(disk('a'), disk('b')).request({ action: 'off' }).runUntil())).toEqual([206]);
  });
});

describe('the agent is told', () => {
  it.each([
    [{}, { plug: 'n3' }],
    [{ pcmk_host_map: 'n2:2;n3:3,4' }, { plug: '3,4' }],
    [{ plug: '7' }, { plug: '7' }],
    [{ port: '7' }, { port: '7' }],
    [{ port: 'dynamic' }, { port: 'n3' }],
    [{ pcmk_host_argument: 'vm' }, { vm: 'n3' }],
    [{ pcmk_host_argument: 'none' }, {}],
  ])('with %j, the target as %j', (parameters, target) => {
    expect(pdu(parameters).request().runUntil().parameters).toEqual([
      { pcmk_host_list: 'n1 n2 n3', ...parameters, nodename: 'n3', ...target },
    ]);
  });

  it('to turn off, if it cannot reboot', () => {
    expect(pdu({}, 'fence_switch').request().runUntil().calls).toEqual(['206 node1 pdu off n3']);
  });
});

describe("an administrator's own agent", () => {
  const script = (metadata: string, parameters = {}) => Object.assign(pdu(parameters, 'fence_script'), { metadata });

  it('is asked once for its metadata, which says how to name the target', () => {
    const test = script('<resource-agent><parameter name="port"/></resource-agent>')
      .request()
      .runUntil(1000)
      .request()
      .runUntil();
    expect(test.calls).toEqual(['206 node1 pdu metadata', '406 node1 pdu reboot', '1206 node1 pdu reboot']);
    expect(test.parameters.slice(0, 2)).toEqual([{}, { pcmk_host_list: 'n1 n2 n3', nodename: 'n3', port: 'n3' }]);
  });

  it('is given a plug if it has no metadata, and keeps both its attempts', () => {
    const test = script('usage: …', { fails: 'reboot' }).request().runUntil();
    expect(test.calls.slice(1)).toEqual(['406 node1 pdu reboot n3', '1606 node1 pdu reboot n3']);
  });

  it('is given no second name for a plug that is configured', () => {
    const test = script('<resource-agent><parameter name="port"/></resource-agent>', { plug: '7' });
    expect(test.request().runUntil().parameters[1]).toEqual({ pcmk_host_list: 'n1 n2 n3', nodename: 'n3', plug: '7' });
  });

  it('is not asked where pcmk_host_argument says it', () => {
    expect(script('', { pcmk_host_argument: 'plug' }).request().runUntil().calls).toEqual(['206 node1 pdu reboot n3']);
  });

  it('that runs out of time for its metadata has not fenced', () => {
    const test = script('').request({ timeoutMs: 100 }).runUntil();
    expect([test.calls, test.results()]).toEqual([['106 node1 pdu killed'], ['failed at 108 by n1: Timed Out']]);
  });
});

describe('a device that is removed', () => {
  const removedAt = (ms: number, test: Fencers, ...left: TestDevice[]) => {
    test.runUntil(ms).clearJournals();
    test.configure({ devices: left.map((each) => ({ ...each, on: ['n1'] })) });
    return test.runUntil();
  };

  it('before its order arrives fences nobody', () => {
    const test = removedAt(5, pdu().request());
    expect([test.calls, test.results()]).toEqual([[], ['failed at 8 by nobody: No fence device']]);
    expect(test.journal()[0]).toBe(
      "error: Operation 'reboot' targeting n3 could not be executed: No fence device (No device configured for target 'n3')",
    );
  });

  it('during its delay fences nobody, while other devices go on', () => {
    const other = listed('other', { pcmk_host_list: 'n2' });
    const test = onOneNode(listed('pdu', { pcmk_host_list: 'n3' }), other);
    removedAt(100, test.request({ delayMs: 5000 }).request({ target: 'n2', delayMs: 5000 }), other);
    expect([test.calls, test.results()[0]]).toEqual([
      ['5206 node1 other reboot n2'],
      'failed at 102 by nobody: No fence device',
    ]);
    expect(test.journal().slice(0, 2)).toEqual([
      "warning: Removal of device 'pdu' purged operation 'reboot'",
      "error: Operation 'reboot' targeting n3 using pdu could not be executed: No fence device (Device was removed before action could be executed)",
    ]);
  });

  it('while its agent runs finishes that run, with its retries', () => {
    expect(removedAt(100, pdu().request()).results()).toEqual(['success at 208 by n1']);
    expect(times(removedAt(100, pdu({ fails: 'reboot' }).request()))).toEqual([206, 1406]);
    expect(times(removedAt(100, pdu({}, 'fence_script').request()))).toEqual([206, 406]);
  });

  it('is not tried after another has failed', () => {
    const broken = (id: string) => listed(id, { fails: 'reboot', pcmk_reboot_retries: '1' });
    expect(times(removedAt(100, onOneNode(broken('a'), broken('b')).request()))).toEqual([206]);
  });
});
