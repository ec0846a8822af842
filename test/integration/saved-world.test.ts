import { expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { parseWorld } from '../../src/simulation/saved-world';

const text = JSON.stringify(await startWorld('bare', 1));

test('a saved world is read whole', () => {
  expect(JSON.stringify(parseWorld(text))).toBe(text);
});

test.each([
  ['history', 'the world has no "history"'],
  ['machines node2', 'machine node2 is damaged'],
  ['machines node1 units', 'machine node1 has no "units"'],
  ['machines node1 network nics', 'the network of machine node1 has no "nics"'],
  ['machines node3 root entries etc entries', '/etc/ of machine node3 is damaged'],
])('a file without %s is refused', (path, message) => {
  const world = JSON.parse(text) as Record<string, unknown>;
  const keys = path.split(' ');
  const last = keys.pop() as string;
  const parent = keys.reduce((part, key) => part[key] as Record<string, unknown>, world);
  parent[last] = null;
  expect(() => parseWorld(JSON.stringify(world))).toThrow(message);
});

test.each([
  ['{', "it isn't JSON"],
  ['[]', 'it holds no world'],
  ['{"format":7}', 'its format is 7'],
])('%s is no world', (text, message) => {
  expect(() => parseWorld(text)).toThrow(message);
});

test('a machine of an unknown distribution is refused', () => {
  expect(() => parseWorld(text.replaceAll('"centos-stream-9"', '"plan-9"'))).toThrow('has an unknown distribution');
});
