import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { circle } from './cycles';
import { bans } from './determinism';
import { borders } from './layer-imports';
import { ROOMS } from './layers';
import { leftovers } from './leftovers';
import { manifests } from './manifests';
import { type Rule, Source } from './source';
import { houseProblems } from './source-tree';

/** Lines at which a rule objects to a file. */
const lines = (rule: Rule, path: string, text: string) => rule(new Source(path, text)).map(({ line }) => line);

describe('borders', () => {
  it.each([
    "import { Engine } from '../engine/engine';",
    "import type { Engine } from '../engine/engine';",
    "import '../engine/engine';",
    "export { Engine } from '../engine/engine';",
    "export * from '../engine/engine';",
    "const engine = () => import('../engine/engine');",
    "type Engine = import('../engine/engine').Engine;",
    "declare module '../engine/engine' {}",
    "const engines = import.meta.glob('../engine/*.ts');",
    "const engines = import.meta.glob(['./a.ts', '../engine/*.ts']);",
  ])('refuse %s in a room below', (statement) => {
    expect(lines(borders, 'src/kernel/kernel.ts', `\n${statement}`)).toEqual([2]);
    expect(lines(borders, 'src/pages/student/App.tsx', `\n${statement}`)).toEqual([]);
  });

  it('say which rooms and which rule', () => {
    const source = new Source('src/shell/bash/parse.ts', "import { pcs } from '../../programs/pcs';");
    expect(borders(source)).toEqual([
      { line: 1, problem: 'shell/ imports from programs/: only rooms before it in tools/tidy/rooms.ts may be' },
    ]);
  });

  it('keep the page and the command apart, and the tools out of both', () => {
    expect(lines(borders, 'src/cli/main.ts', "import '../pages/student/boot';")).toEqual([1]);
    expect(lines(borders, 'src/cli/main.ts', "import '../../tools/check';")).toEqual([1]);
    expect(lines(borders, 'tools/check.ts', "import '../src/cli/main';")).toEqual([]);
  });
});

describe('bans', () => {
  it.each([
    'Math.random()',
    'Date.now()',
    'new Date()',
    'Promise.all([])',
    'Promise.race([])',
    "'a'.localeCompare('b')",
    '(1).toLocaleString()',
  ])('refuse %s where the kernel has the clock', (expression) => {
    expect(lines(bans, 'src/lab/grading/goals.ts', `export const it = ${expression};`)).toEqual([1]);
    expect(lines(bans, 'src/engine/clock/wall-clock.ts', `export const it = ${expression};`)).toEqual([]);
  });

  it('know words from code', () => {
    expect(
      lines(bans, 'src/lab/grading/goals.ts', "// Math.random()\nconst text = 'Date.now()';\nnew Date(0);"),
    ).toEqual([]);
  });
});

describe('leftovers', () => {
  it.each([
    ['void name;', 'void promise();'],
    ['if (a) b();\nelse b();', 'if (a) b();\nelse c();'],
    ['if (a) {\n  b(1);\n} else {\n    b( 1 );\n}', 'if (a) b();'],
    ["x = a ? ' ' : ' ';", "x = a ? ' ' : '  ';"],
    ['// TO' + 'DO: more', '// more'],
  ])('refuse %j, not %j', (wrong, right) => {
    expect(lines(leftovers, 'src/lab/grading/goals.ts', wrong)).toEqual([1]);
    expect(lines(leftovers, 'src/lab/grading/goals.ts', right)).toEqual([]);
  });

  it('refuse a long file that does not say why', () => {
    const long = 'a();\n'.repeat(600);
    expect(lines(leftovers, 'src/lab/grading/goals.ts', long)).toEqual([600]);
    expect(lines(leftovers, 'src/lab/grading/goals.ts', `// A table, hence its length.\n${long}`)).toEqual([]);
  });
});

describe('manifests', () => {
  it.each([
    ['src/simulation/families.ts', "import.meta.glob('../programs/*/manifest.ts');"],
    ['src/programs/network/ssh/ssh.ts', "import { manifest } from '../network/manifest';"],
    ['src/programs/network/ssh/manifest.ts', "const load = () => import('../network/programs');"],
  ])('refuse in %s %s', (path, text) => {
    expect(lines(manifests, path, text)).toEqual([1]);
  });

  it.each([
    ['src/programs/families.ts', "import.meta.glob('./*/manifest.ts');"],
    ['src/programs/network/ssh/ssh.test.ts', "import { manifest } from '../network/manifest';"],
    [
      'src/programs/network/ssh/manifest.ts',
      "import { lazyGroup } from '../kit/family';\nconst load = () => import('./programs');",
    ],
  ])('allow in %s %s', (path, text) => {
    expect(lines(manifests, path, text)).toEqual([]);
  });
});

describe('a circle of imports', () => {
  const round = (files: Record<string, string>) =>
    circle(Object.entries(files).map(([path, text]) => new Source(`src/lab/${path}`, text))).map((path) =>
      path.replace('src/lab/', ''),
    );

  it.each([
    "import { a } from './a';",
    "import type { A } from './a';",
    "type A = import('./a').A;",
    "const a = () => import('./a');",
    "export * from '../lab/a';",
  ])('is closed by %s', (statement) => {
    const files = { 'goals.ts': "import './a';", 'a.ts': "import './b';", 'b/index.ts': "import '../c';" };
    expect(round({ ...files, 'c.tsx': '' })).toEqual([]);
    expect(round({ ...files, 'c.tsx': statement })).toEqual(['a.ts', 'b/index.ts', 'c.tsx', 'a.ts']);
  });

  it('may be one file', () => {
    expect(round({ 'a.ts': "import './a';" })).toEqual(['a.ts', 'a.ts']);
  });
});

describe('the house', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-house-'));
    for (const file of ['biome.json', 'docs/ARCHITECTURE.md']) cpSync(file, join(root, file));
    for (const room of ROOMS) {
      mkdirSync(join(root, 'src', room), { recursive: true });
      writeFileSync(join(root, 'src', room, 'README.md'), 'Begin [here](README.md).');
    }
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('is in order', () => {
    expect(houseProblems(root)).toEqual([]);
  });

  it('says at each door where to begin', () => {
    rmSync(join(root, 'src/xml/README.md'));
    writeFileSync(join(root, 'src/lab/README.md'), 'Begin with [goals](goals.ts).');
    expect(houseProblems(root)).toEqual([
      'src/xml/README.md must say what the room holds and where to begin',
      "src/lab/README.md leads to goals.ts, which isn't there",
    ]);
  });

  it('has no room that is not in the list, and one list', () => {
    mkdirSync(join(root, 'src/attic'));
    writeFileSync(join(root, 'docs/ARCHITECTURE.md'), '| `app/` | the page |\n');
    writeFileSync(join(root, 'biome.json'), '{ "overrides": [] }');
    expect(houseProblems(root)).toEqual([
      'src/attic is no room of tools/tidy/rooms.ts',
      expect.stringContaining('docs/ARCHITECTURE.md must list'),
      expect.stringContaining('biome.json must deny'),
    ]);
  });
});
