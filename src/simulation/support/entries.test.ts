import { expect, test } from 'vitest';
import { type Entry, readReference, searchReference, storeReference } from './entries';

const ENTRIES: Entry[] = [
  { kind: 'command', of: 'curl', name: 'curl', state: 'works' },
  { kind: 'option', of: 'curl', name: '--retry', state: 'works' },
  { kind: 'option', of: 'curl', name: '--retry-delay', state: 'works' },
  { kind: 'package', of: '', name: 'screen', state: 'not-simulated', alternative: 'dnf install tmux' },
];

test('entries survive being stored', () => {
  expect(readReference(storeReference(ENTRIES))).toEqual(ENTRIES);
});

test('a search needs every word, and puts whole words first', () => {
  const names = (query: string) => searchReference(ENTRIES.toReversed(), query).map(({ name }) => name);
  expect(names('CURL --retry')).toEqual(['--retry', '--retry-delay']);
  expect(names('curl')[0]).toBe('curl');
  expect(names('curl screen')).toEqual([]);
});
