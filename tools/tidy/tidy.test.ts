import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importCycle } from './cycles';
import { determinism } from './determinism';
import { layerImports } from './layer-imports';
import { LAYERS } from './layers';
import { leftovers } from './leftovers';
import { manifests } from './manifests';
import { type Rule, Source } from './source';
import { sourceTreeProblems } from './source-tree';

/** The lines that a rule reports in a file. */
const lines = (rule: Rule, path: string, text: string) => rule(new Source(path, text)).map(({ line }) => line);

describe('layer imports', () => {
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
  ])('refuse %s in a layer below', (statement) => {
    expect(lines(layerImports, 'src/kernel/kernel.ts', `\n${statement}`)).toEqual([2]);
    expect(lines(layerImports, 'src/cli/main.ts', `\n${statement}`)).toEqual([]);
  });

  it('name both layers and the rule', () => {
    const source = new Source('src/shell/bash/parse.ts', "import { pcs } from '../../programs/pcs';");
    expect(layerImports(source)).toEqual([
      { line: 1, problem: 'shell/ imports from programs/, which is not below it in tools/tidy/layers.ts' },
    ]);
  });

  it('keep the guessers out of building a lab', () => {
    expect(lines(layerImports, 'src/authoring/build/player.ts', "import '../guess/asides';")).toEqual([1]);
    expect(lines(layerImports, 'src/authoring/proposals/given.ts', "import '../prerequisites';")).toEqual([1]);
    expect(lines(layerImports, 'src/authoring/import/importer.ts', "import '../guess/guess';")).toEqual([]);
  });

  it('order the folders of pages', () => {
    expect(lines(layerImports, 'src/pages/shared/ui/Menu.tsx', "import '../../student/boot';")).toEqual([1]);
    expect(lines(layerImports, 'src/pages/student/App.tsx', "import '../class/state';")).toEqual([1]);
    expect(lines(layerImports, 'src/pages/class/state.ts', "import '../student/boot';")).toEqual([]);
  });

  it('keep pages out of the CLI, and tools out of src/', () => {
    expect(lines(layerImports, 'src/cli/main.ts', "import '../pages/student/boot';")).toEqual([1]);
    expect(lines(layerImports, 'src/cli/main.ts', "import '../../tools/check';")).toEqual([1]);
    expect(lines(layerImports, 'src/cli/main.ts', "import '../../test/conformance/polls';")).toEqual([1]);
    expect(lines(layerImports, 'tools/check.ts', "import '../src/cli/main';")).toEqual([]);
  });
});

describe('determinism rules', () => {
  it.each([
    'Math.random()',
    'Date.now()',
    'new Date()',
    'Promise.all([])',
    'Promise.race([])',
    "'a'.localeCompare('b')",
    '(1).toLocaleString()',
  ])('refuse %s in a simulated layer', (expression) => {
    expect(lines(determinism, 'src/lab/grading/goals.ts', `export const it = ${expression};`)).toEqual([1]);
    expect(lines(determinism, 'src/engine/clock/wall-clock.ts', `export const it = ${expression};`)).toEqual([]);
  });

  it('ignore comments and strings', () => {
    expect(
      lines(determinism, 'src/lab/grading/goals.ts', "// Math.random()\nconst text = 'Date.now()';\nnew Date(0);"),
    ).toEqual([]);
  });
});

describe('leftovers', () => {
  it.each([
    ['void name;', 'void promise();'],
    ['fc.assert(property);', 'await fc.assert(property);'],
    ['if (a) b();\nelse b();', 'if (a) b();\nelse c();'],
    ['if (a) {\n  b(1);\n} else {\n    b( 1 );\n}', 'if (a) b();'],
    ["x = a ? ' ' : ' ';", "x = a ? ' ' : '  ';"],
    ['// TO' + 'DO: more', '// more'],
  ])('refuse %j, not %j', (wrong, right) => {
    expect(lines(leftovers, 'src/lab/grading/goals.ts', wrong)).toEqual([1]);
    expect(lines(leftovers, 'src/lab/grading/goals.ts', right)).toEqual([]);
  });

  it('count neither comments nor blank lines towards the length', () => {
    expect(lines(leftovers, 'src/lab/grading/goals.ts', '/**\n * 한글\n */\na();\n\n'.repeat(600))).toEqual([]);
  });

  it('refuse a long file that does not say why', () => {
    const long = 'a();\n'.repeat(601);
    expect(lines(leftovers, 'src/lab/grading/goals.ts', long)).toEqual([1]);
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

describe('an import cycle', () => {
  const cycle = (files: Record<string, string>) =>
    importCycle(new Map(Object.entries(files).map(([path, text]) => [path, new Source(path, text).imports()])));

  it.each([
    "import { a } from './a';",
    "import type { A } from './a';",
    "type A = import('./a').A;",
    "const a = () => import('./a');",
    "export * from './b/../a';",
  ])('is closed by %s', (statement) => {
    const files = { 'goals.ts': "import './a';", 'a.ts': "import './b';", 'b/index.ts': "import '../c';" };
    expect(cycle({ ...files, 'c.tsx': '' })).toEqual([]);
    expect(cycle({ ...files, 'c.tsx': statement })).toEqual(['a.ts', 'b/index.ts', 'c.tsx', 'a.ts']);
  });

  it('may be one file', () => {
    expect(cycle({ 'a.ts': "import './a';" })).toEqual(['a.ts', 'a.ts']);
  });
});

describe('the source tree', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-tree-'));
    for (const file of ['biome.json', 'docs/ARCHITECTURE.md']) cpSync(file, join(root, file));
    for (const layer of LAYERS) {
      mkdirSync(join(root, 'src', layer), { recursive: true });
      writeFileSync(join(root, 'src', layer, 'README.md'), 'Begin [here](README.md).');
    }
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('passes when it matches the list of layers', () => {
    expect(sourceTreeProblems(root)).toEqual([]);
  });

  it('needs a README with working links in each layer', () => {
    rmSync(join(root, 'src/xml/README.md'));
    writeFileSync(join(root, 'src/lab/README.md'), 'Begin with [goals](goals.ts).');
    expect(sourceTreeProblems(root)).toEqual([
      'src/xml/README.md is missing: describe the layer and where to start reading',
      "src/lab/README.md links to goals.ts, which doesn't exist",
    ]);
  });

  it('must agree with the architecture page and biome.json', () => {
    mkdirSync(join(root, 'src/attic'));
    writeFileSync(join(root, 'docs/ARCHITECTURE.md'), '| `app/` | the page |\n');
    writeFileSync(join(root, 'biome.json'), '{ "overrides": [] }');
    expect(sourceTreeProblems(root)).toEqual([
      'src/attic is not a layer listed in tools/tidy/layers.ts',
      expect.stringContaining('docs/ARCHITECTURE.md must list'),
      expect.stringContaining('biome.json must deny'),
    ]);
  });
});
