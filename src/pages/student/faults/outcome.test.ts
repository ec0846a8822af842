import { expect, it } from 'vitest';
import type { MachineView } from '../../../views/cluster-view';
import type { HistoryEntry, StoredHistoryEntry } from '../../../world/history';
import { outcomeOf } from './outcome';

const member = (name: string) => ({ name, cluster: { nodeName: `${name}.lab`, quorate: true } }) as MachineView;
const whole = { machines: { a: member('a'), b: member('b') }, resources: {} };

type Line = readonly [kind: string, machine: string, facts?: StoredHistoryEntry['facts']];

function after(...lines: Line[]) {
  const history = lines.map(([kind, machine, facts = {}], id) => ({ id, time: id, kind, machine, facts, cause: null }));
  return outcomeOf(whole, history as HistoryEntry[], whole);
}

const asks = (by: string, node: string): Line => ['pacemaker.fencing', by, { node: `${node}.lab`, action: 'reboot' }];
const ends = (ok: boolean): Line => ['pacemaker.fenced', 'a', { node: 'b.lab', action: 'reboot', ok }];

it('a node that was fenced and is back has not kept its quorum', () => {
  expect(after(['power.off', 'b'], asks('a', 'b'), ends(true))).toMatchObject({ quorate: ['a'], fenced: ['b'] });
});

it('a dead node whose fencing fails is not fenced', () => {
  expect(after(['power.off', 'b'], asks('a', 'b'), ends(false)).fenced).toEqual([]);
});

it('in a fence race, only nodes that lost power count as fenced', () => {
  const race = [asks('a', 'b'), asks('b', 'a'), ['power.off', 'b'] as const];
  expect(after(...race).fenced).toEqual(['b']);
  expect(after(...race, ['power.off', 'a']).fenced).toEqual(['a', 'b']);
});
