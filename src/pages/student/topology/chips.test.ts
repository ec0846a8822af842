import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../engine/view';
import type { ResourceView } from '../../../views/cluster-view';
import { chipsOn } from './chips';
import { resourceOn } from './testing';

const viewOf = (resources: ResourceView[]) => ({
  ...EMPTY_VIEW,
  resources: Object.fromEntries(resources.map((each) => [each.id, each])),
});
const on = (resources: ResourceView[], selected: string | null, machine = 'node1') =>
  chipsOn(viewOf(resources), machine, selected);

test('chips beyond any chassis’s room are counted, but a failed one and the selected one stay', () => {
  const many = Array.from({ length: 50 }, (_, at) => resourceOn('node1', `r${at}`));
  const failed = resourceOn('node1', 'bad', {
    places: [{ machine: 'node1', state: 'failed', instances: 1, managed: true }],
  });
  const { chips, omitted } = on([...many, failed], 'r47');
  expect(chips.slice(-3).map(({ label }) => label)).toEqual(['r19', 'r47', 'bad']);
  expect(omitted).toBe(29);
});

test('a resource keeps its key when it moves, and each instance of a clone has its own', () => {
  const keyOn = (machine: string, part = {}) => on([resourceOn(machine, 'r', part)], null, machine).chips[0]?.key;
  expect(keyOn('node2')).toBe(keyOn('node1'));
  expect(keyOn('node2', { kind: 'clone' })).not.toBe(keyOn('node1', { kind: 'clone' }));
});

test('a group with a disabled member runs only in part', () => {
  const shareWith = (website: Partial<ResourceView>) => {
    const group = resourceOn('node1', 'web', { kind: 'group', parts: ['vip', 'website'] });
    const members = [resourceOn('node1', 'vip'), resourceOn('node1', 'website', website)];
    return on([group, ...members.map((member) => ({ ...member, parent: 'web' }))], null).chips[0]?.runningShare;
  };

  expect(shareWith({})).toBe(1);
  expect(shareWith({ places: [], idle: 'disabled' })).toBe(0.5);
});

test('a group is starting for as long as one of its members is', () => {
  const group = resourceOn('node1', 'web', { kind: 'group', parts: ['website'] });
  const places = [{ machine: 'node1', state: 'starting', instances: 1, managed: true }] as const;
  const website = resourceOn('node1', 'website', { parent: 'web', places });

  expect(on([group, website], null).chips[0]?.state).toBe('starting');
});
