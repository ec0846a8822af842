import { expect, test } from 'vitest';
import { votersOf } from '../analysis/stress/faults';
import type { FaultOf } from '../faults/fault';
import type { World } from '../world/world';
import { injectionsOfAction, isPossible } from './faults';
import type { SearchFault } from './schedule';
import { sketchBaseline } from './testing';

const machine = 'a';
const power = (action: FaultOf<'power'>['action']) => ({ kind: 'power', machine, action }) as const;
const fence = (state: string) => ({ kind: 'fence', machine, state });
const link = (cut: boolean, to?: string) => ({ kind: 'link', network: 'lan', from: machine, to, cut });

test.each<[SearchFault, object[], object[]]>([
  [{ kind: 'power-off', machine }, [power('off')], [power('on')]],
  [{ kind: 'freeze', machine }, [power('freeze')], [power('thaw')]],
  [{ kind: 'reset', machine }, [power('reset')], []],
  [{ kind: 'reboot', machine }, [power('reboot')], []],
  [{ kind: 'quorum-device', machine }, [power('off')], [power('on')]],
  [{ kind: 'quorum-device-reset', machine }, [power('reset')], []],
  [{ kind: 'corosync', machine }, [{ kind: 'process', machine, name: 'corosync', action: 'kill' }], []],
  [{ kind: 'fence-outage', machine }, [fence('fails')], [fence('works')]],
  [{ kind: 'network-outage', machine, network: 'lan' }, [link(true)], [link(false)]],
  [
    { kind: 'link', machine, network: 'lan', peers: ['b', 'c'] },
    [link(true, 'b'), link(true, 'c')],
    [link(false, 'b'), link(false, 'c')],
  ],
])('what causes and what repairs %j', (fault, causes, repairs) => {
  expect(injectionsOfAction(fault)).toEqual(causes);
  expect(injectionsOfAction({ kind: 'repair', of: fault })).toEqual(repairs);
});

test.each([
  ['running', 'off reset reboot freeze'],
  ['booting', 'off reset'],
  ['paused', 'off reset thaw'],
  ['off', 'on'],
])('a machine that is %s can meet: %s', (state, expected) => {
  const world = { machines: { [machine]: { power: state } } } as unknown as World;
  const actions = ['on', 'off', 'reset', 'reboot', 'freeze', 'thaw'] as const;
  expect(actions.filter((action) => isPossible(world, power(action))).join(' ')).toBe(expected);
});

test('a remote node has no vote', () => {
  expect(votersOf(sketchBaseline({ remote: ['b'] }))).toEqual(['a', 'c']);
});
