import { build, type Plugin, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { chunkGroups } from './chunks';
import { contentFiles } from './content-files.mjs';
import { labs } from './labs';

/** Finds the example family as well, as if its folder stood among the others. */
const withExample: Plugin = {
  name: 'with-example',
  enforce: 'pre',
  transform: (code, id) => (id.endsWith('/programs/families.ts') ? code.replace(", '!./kit/**'", '') : null),
};

/** No worlds are made for it. */
const noWorlds: Plugin = {
  name: 'no-worlds',
  resolveId: (id) => (id === 'virtual:start-worlds' ? `\0${id}` : undefined),
  load: (id) =>
    id === '\0virtual:start-worlds' ? 'export const prebuilt = () => {}, labWorlds = new Map();' : undefined,
};

async function engineChunks(...plugins: Plugin[]): Promise<Rolldown.OutputChunk[]> {
  const result = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [...plugins, labs(), contentFiles(), noWorlds],
    build: {
      write: false,
      target: 'es2025',
      rolldownOptions: {
        input: 'src/engine/serve.ts',
        // Or what only `serve` uses would be shaken out.
        preserveEntrySignatures: 'allow-extension',
        output: { codeSplitting: { groups: [chunkGroups([['engine', ['src/engine/serve.ts']]])] } },
      },
    },
  });
  const { output } = (Array.isArray(result) ? result[0] : result) as Rolldown.RolldownOutput;
  return output.filter((one) => one.type === 'chunk');
}

/** What the engine needs before it can begin. */
function first(chunks: readonly Rolldown.OutputChunk[]): number {
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const seen = new Set<string>();
  const size = (name: string): number => {
    const chunk = byName.get(name);
    if (!chunk || seen.has(name)) return 0;
    seen.add(name);
    return chunk.imports.reduce((sum, next) => sum + size(next), chunk.code.length);
  };
  return size(chunks.find(({ isEntry }) => isEntry)?.fileName ?? '');
}

test('the engine needs no byte more at first when a family of programs is added', async () => {
  const [without, added] = [await engineChunks(), await engineChunks(withExample)];
  const has = (chunks: readonly Rolldown.OutputChunk[]) => chunks.some(({ code }) => code.includes('greeting'));
  expect([has(without), has(added)]).toEqual([false, true]);
  expect(first(added)).toBe(first(without));
}, 120_000);
