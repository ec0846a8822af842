import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const nodeOf = (path: string): string => JSON.parse(readFileSync(path, 'utf8')).engines.node;

test('the package admits the versions of Node that its build runs on', () => {
  expect(nodeOf('package.json')).toBe(nodeOf('node_modules/vite/package.json'));
});

test('no workflow uses an action from before version 5, which runs on Node 20', () => {
  const folder = '.github/workflows';
  const used = readdirSync(folder).flatMap(
    (name) => readFileSync(`${folder}/${name}`, 'utf8').match(/actions\/\S+/g) ?? [],
  );
  expect(used).not.toEqual([]);
  expect(used.filter((action) => /@v[1-4]\b/.test(action))).toEqual([]);
});
