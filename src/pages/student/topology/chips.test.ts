import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../engine/view';
import type { ResourceView } from '../../../views/cluster-view';
import { chipsOn } from './chips';
import { resourceOn } from './testing';

const viewOf = (resources: ResourceView[]) => ({
  ...EMPTY_VIEW,
  resources: Object.fromEntries(resources.map((each) => [each.id, each])),
});
const on = (resources: ResourceView[], room: number, selected: string | null = null, machine = 'node1') =>
  chipsOn(viewOf(resources), machine, { column: 130, room, selected });
const group = (part: Partial<ResourceView> = {}) => [
  resourceOn('node1', 'g', { kind: 'group', parts: ['a', 'b'] }),
  resourceOn('node1', 'a', { parent: 'g' }),
  resourceOn('node1', 'b', { parent: 'g', ...part }),
];

test('a group collapses when space is short, unless a member has failed or is selected', () => {
  expect(on(group(), 200).chips[0]?.isCollapsed).toBe(false);
  expect(on(group(), 60)).toMatchObject({ isDense: true, chips: [{ isCollapsed: false }] });
  expect(on(group(), 40).chips[0]?.isCollapsed).toBe(true);
  expect(on(group(), 40, 'b').chips[0]?.isCollapsed).toBe(false);
  expect(on(group({ places: [], idle: 'failed' }), 40).chips[0]?.isCollapsed).toBe(false);
});

test('chips that do not fit are counted, and the selected one stays', () => {
  const many = Array.from({ length: 20 }, (_, at) => resourceOn('node1', `r${at}`));
  const { chips, hidden } = on(many, 100, 'r17');
  expect(chips.map(({ label }) => label)).toEqual(['r0', 'r1', 'r2', 'r3', 'r17']);
  expect(hidden).toBe(15);
});

test('a resource keeps its key when it moves, and each instance of a clone has its own', () => {
  const keyOn = (machine: string, part = {}) => on([resourceOn(machine, 'r', part)], 99, null, machine).chips[0]?.key;
  expect(keyOn('node2')).toBe(keyOn('node1'));
  expect(keyOn('node2', { kind: 'clone' })).not.toBe(keyOn('node1', { kind: 'clone' }));
});
