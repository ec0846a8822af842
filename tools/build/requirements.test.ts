import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the package, its scripts and the READMEs ask for the same Node', () => {
  const { engines, devEngines } = JSON.parse(readFileSync('package.json', 'utf8'));
  const major = engines.node.replace('>=', '');

  expect(devEngines.runtime.version).toBe(engines.node);
  for (const readme of ['README.md', 'README.ko.md'])
    expect(readFileSync(readme, 'utf8')).toContain(`Node.js ${major} `);
});

test('no workflow uses an action from before version 5, which runs on Node 20', () => {
  const folder = '.github/workflows';
  const used = readdirSync(folder).flatMap(
    (name) => readFileSync(`${folder}/${name}`, 'utf8').match(/actions\/\S+/g) ?? [],
  );
  expect(used).not.toEqual([]);
  expect(used.filter((action) => /@v[1-4]\b/.test(action))).toEqual([]);
});
