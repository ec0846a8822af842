import { expect, test } from 'vitest';
import { faultOf } from './actions';

test.each([
  [{ powerOff: 'node1' }, { kind: 'power', action: 'off' }],
  [{ powerOn: 'node1' }, { kind: 'power', action: 'on' }],
  [{ reset: 'node1' }, { kind: 'power', action: 'reset' }],
  [{ reboot: 'node1' }, { kind: 'power', action: 'reboot' }],
  [{ unplug: 'node1 eth1' }, { kind: 'cable', nic: 'eth1', plugged: false }],
  [{ plug: 'node1 eth1' }, { kind: 'cable', nic: 'eth1', plugged: true }],
])('the shorthand %j stands for %j', (action, fault) => {
  expect(faultOf(action)).toEqual({ machine: 'node1', ...fault });
});
