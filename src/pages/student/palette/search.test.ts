import { expect, test } from 'vitest';
import { commandItems, contentItems } from './content-index';
import { search } from './search';

const LABS = [{ id: 'fence-race', title: { en: 'A race', ko: '경쟁' }, world: 'ready', prepared: true }];

/** Where each result of a query leads, best first. */
function targets(query: string): string[] {
  const found: string[] = [];
  const note = (target: string) => void found.push(target);
  for (const item of search([...contentItems(LABS, note), ...commandItems(note)], query)) item.run();
  return found;
}

test.each([
  ['split brain', '#course=spof'],
  ['Split-Brain', '#course=spof'],
  ['스플릿브레인', '#course=spof'],
  ['fencing', '#course=stonith'],
  ['펜싱', '#course=stonith'],
  ['quorum', '#course=quorum'],
  ['쿼럼', '#course=quorum'],
  ['쿼럼'.normalize('NFD'), '#course=quorum'],
  ['정족수', '#course=glossary/quorum'],
  ['failover', '#course=glossary/failover'],
  ['pcs status', '#course=status'],
  ['pcs status', 'pcs status '],
  ['pcs resource create', 'pcs resource create --help '],
  ['pcs constraint', 'pcs constraint --help '],
  ['drbd', '#cluster=drbd'],
  ['경쟁', '#lab=fence-race'],
  ['정오표', '#course=errata'],
  ['help', '#course=glossary'],
])('"%s" offers %s on the first screen', (query, target) => {
  expect(targets(query).slice(0, 8)).toContain(target);
});

test('every word must match, and a query is never a pattern', () => {
  expect(targets('quorum zebra')).toEqual([]);
  expect(targets('(.*')).toEqual([]);
});
