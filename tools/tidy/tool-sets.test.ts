import { expect, test } from 'vitest';
import { Source } from './source';
import { toolSets } from './tool-sets';

const lines = (path: string, text: string) => toolSets(new Source(path, text)).map(({ line }) => line);

test.each([
  "const a = world.tools === 'current';",
  "const a = 'course' !== toolSetOf(world);",
  'const a = process.world.tools ? 1 : 2;',
  'const a = world?.tools && 1;',
  'const a = !world.tools;',
  'const a = world.tools === undefined;',
  'const a = TEXTS[tools];',
  'if (world.tools) run();',
  'switch (tools) {}',
])('refuses %s outside the profiles', (statement) => {
  expect(lines('src/programs/cluster/pcs/status.ts', `\n${statement}`)).toEqual([2]);
  expect(lines('src/programs/cluster/pcs/profile/profile.ts', statement)).toEqual([]);
});

test('lets a tool set be passed on, and two be compared', () => {
  const text = "start(world.tools ?? tools); const a = world.tools !== other.tools; const b = slot === 'current';";
  expect(lines('src/engine/engine.ts', text)).toEqual([]);
});

test('lets only the current data import itself statically', () => {
  const text = "import { CURRENT } from './current';\nimport('./current');";
  expect(lines('src/pacemaker/release/profile.ts', text)).toEqual([1]);
  expect(lines('src/pacemaker/release/current/index.ts', "import { cib } from './cib';")).toEqual([]);
});
