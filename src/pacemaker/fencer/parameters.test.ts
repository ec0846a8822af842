import { describe, expect, it } from 'vitest';
import { testWorld } from '../../network/testworld';
import type { FenceDevice } from '../../world/fencing';
import { hostArgumentIn, hostCheck, hostNames, isListed, plugOf } from './hosts';
import { actionAttempts, agentAction, chooseDelay, delayRange, parallelRuns } from './limits';
import { AGENT_FAILED, executionText, failureText, noDevice, SUCCESS, timedOut, verdictText } from './outcome';

const device = (parameters: Record<string, string>): FenceDevice => ({
  agent: 'fence_test',
  parameters,
  unfencing: false,
  verified: false,
  configured: true,
  byHand: false,
});

describe('targets', () => {
  it.each([
    [{ pcmk_host_check: 'Status', pcmk_host_list: 'a' }, undefined, 'status'],
    [{ pcmk_host_check: 'static-list' }, undefined, 'static-list'],
    [{ pcmk_host_check: 'dynamic-list', pcmk_host_list: 'a' }, undefined, 'dynamic-list'],
    [{ pcmk_host_check: 'none' }, undefined, 'none'],
    [{ pcmk_host_check: 'sometimes' }, undefined, 'dynamic-list'],
    [{ pcmk_host_list: '' }, undefined, 'static-list'],
    [{ pcmk_host_map: 'a:1' }, undefined, 'static-list'],
    [{}, ['list'], 'dynamic-list'],
    [{}, ['status'], 'status'],
    [{}, ['off'], 'none'],
  ])('of a device with %j, whose agent can %j, are found by %s', (parameters, actions, check) => {
    expect(hostCheck(device(parameters), actions)).toBe(check);
  });

  it('are separated by blanks, commas or semicolons', () => {
    expect(hostNames(' a, b;c\nd,')).toEqual(['a', 'b', 'c', 'd']);
  });

  it('are mapped to plugs by their whole name', () => {
    const mapped = device({ pcmk_host_map: 'n1:1;n2=2,3 n3:a:b; :n4:4;n5:' });
    expect(['n1', 'n2', 'n3', 'n4', 'n5', 'n'].map((name) => plugOf(mapped, name))).toEqual([
      '1',
      '2,3',
      'a:b',
      'n4',
      'n5',
      'n',
    ]);
    expect(['n1', 'n5'].map((name) => isListed(mapped, name))).toEqual([true, false]);
  });

  it.each([
    ['<resource-agent><parameter name="plug"/><parameter unique="0" name = \'port\'/>', 'port'],
    ['<resource-agent><parameter name="ip"/><parameter\nname="plug"/>', 'plug'],
    ['<resource-agent><parameter name="ip"/><action name="port"/><parameter nickname="plug"/>', 'none'],
    ['usage: --plug', undefined],
  ])('are named to an agent that prints %j by %s', (metadata, argument) => {
    expect(hostArgumentIn(metadata)).toBe(argument);
  });
});

describe('actions', () => {
  it.each([
    [{ pcmk_reboot_action: 'off' }, 'reboot', undefined, 'off'],
    [{}, 'reboot', ['on', 'off'], 'off'],
    [{}, 'reboot', ['reboot'], 'reboot'],
    [{}, 'on', ['on', 'off'], 'on'],
    [{ action: 'off' }, 'reboot', undefined, 'off'],
    [{ action: 'reboot' }, 'off', undefined, 'off'],
    [{ action: 'diag' }, 'off', undefined, 'diag'],
    [{ action: 'off' }, 'on', undefined, 'on'],
  ])('with %j, %s is given to an agent that can %j as %s', (parameters, action, actions, given) => {
    expect(agentAction(device(parameters), action, actions)).toBe(given);
  });

  it('have two attempts and run one at a time, unless a positive number says otherwise', () => {
    const values = ['0', 'many', '-1', '3'];
    expect(values.map((value) => actionAttempts(device({ pcmk_off_retries: value }), 'off'))).toEqual([2, 2, 2, 3]);
    expect(values.map((value) => parallelRuns(device({ pcmk_action_limit: value })))).toEqual([1, 1, 0, 3]);
  });
});

describe('delays', () => {
  it.each([
    [{}, 0, 0],
    [{ pcmk_delay_base: '2500ms' }, 2000, 2000],
    [{ pcmk_delay_max: '9s' }, 0, 9000],
    [{ pcmk_delay_base: '2s', pcmk_delay_max: '9s' }, 2000, 9000],
    [{ pcmk_delay_base: '20s', pcmk_delay_max: '9s' }, 9000, 9000],
    [{ pcmk_delay_base: 'n1:1s;n3:3s' }, 3000, 3000],
    [{ pcmk_delay_base: 'n3 n3: n3:4s' }, 4000, 4000],
    [{ pcmk_delay_base: 'n1:1s' }, 0, 0],
  ])('of %j last from %d to %d ms for n3, and never hold up an unfencing', (parameters, least, most) => {
    const ranges = ['off', 'reboot', 'on'].map((action) => delayRange(device(parameters), action, 'n3'));
    expect(ranges).toEqual([
      { least, most },
      { least, most },
      { least: 0, most: 0 },
    ]);
  });

  it('are drawn in whole seconds, from the base to just below the maximum', () => {
    const [world, random] = [testWorld(), device({ pcmk_delay_base: '2s', pcmk_delay_max: '5s' })];
    const drawn = new Set(Array.from({ length: 40 }, () => chooseDelay(world, random, 'off', 'n3')));
    expect([...drawn].sort()).toEqual([2000, 3000, 4000]);
  });
});

it.each([
  [SUCCESS, 'complete', 'OK', null],
  [AGENT_FAILED, 'complete', 'Error', 'Agent returned error'],
  [noDevice(null), 'No fence device', 'No fence device', 'No fence device'],
  [timedOut('too slow'), 'Timed Out: too slow', 'Timed Out (too slow)', 'too slow'],
])('the outcome %j is worded for the fencer and the controller', (outcome, execution, verdict, failure) => {
  expect([executionText(outcome), verdictText(outcome)]).toEqual([execution, verdict]);
  if (!outcome.ok) expect(failureText(outcome)).toBe(failure);
});
