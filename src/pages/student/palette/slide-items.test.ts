import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { slideItems } from './slide-items';

test.each([
  ['슬라이드 120', ['#lab=drbd-by-hand']],
  ['2025년판 134쪽', ['#lab=drbd-by-hand']],
  ['p.254', ['#course=errata/254', '#lab=lvm-2025']],
  ['84', ['#lab=cluster-lab']],
  ['slide 999', []],
  ['status page on node2', []],
  ['port 80', []],
  ['2노드에서 한쪽이 죽으면', []],
  ['status page on port 80', []],
  ['2노드 120번 슬라이드', ['#lab=drbd-by-hand']],
])('"%s" leads to %j', (query, expected) => {
  const found: string[] = [];
  for (const item of slideItems(query, labs, (target) => found.push(target))) item.run();

  expect(found).toEqual(expected);
});
