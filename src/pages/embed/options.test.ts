import { expect, test } from 'vitest';
import { problemOf } from './options';

const problem = (name: string, value: string) => problemOf(new URLSearchParams({ [name]: value }), 'en');

test.each(['site', 'world', 'run'])('a saved cluster given as %s gets the right attribute', (name) => {
  expect(problem(name, 'shop.json.gz')).toContain('Use saved="shop.json.gz"');
});

test('saved takes such a file, and a description may mention one', () => {
  expect(problem('saved', 'shop.json.gz')).toBeNull();
  expect(problem('site', 'machines: {} # see shop.json.gz')).toBeNull();
});
