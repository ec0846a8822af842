import { readFileSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { expect, test } from 'vitest';
import { listFiles } from '../folders';
import { destinationOf, isForGuest, loadScenario } from './files';
import { readScenario } from './scenario/read';
import { readGuestScenario } from './vm/read';

test.each([
  ['suite/scenarios/a.scn', '!up node1', 'a.jsonl', 'suite/a.jsonl'],
  ['suite/scenarios/a.scn', '!up node1', 'journal/a.cut.node1.txt', 'suite/journal/a.cut.node1.txt'],
  ['real/a.scn', '!up node1', 'a.jsonl', 'real/a.recorded.jsonl'],
  ['real/a.scn', '!nodes node1\n!observe end', 'a.recorded.json', 'real/a.recorded.json'],
  ['real/a.scn', '!nodes node1\n!observe end', 'a.jsonl', undefined],
])('%s with %j keeps %s at %s', (path, text, file, expected) => {
  expect(destinationOf(path, readScenario(path, text), file)).toBe(expected && normalize(expected));
});

test('a recorder accepts every scenario of the repository', () => {
  const paths = listFiles('test').flatMap((path) => (path.endsWith('.scn') ? join('test', path) : []));
  expect(paths).not.toEqual([]);
  for (const path of paths) {
    const text = readFileSync(path, 'utf8');
    expect.soft(() => (isForGuest(text) ? readGuestScenario(path, text) : loadScenario(path))).not.toThrow();
  }
});
