import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFolder } from '../folders';
import { isSimulated, LAYERS } from './layers';

/** Checks the layout of src/ against the list of layers. `root` is the package root. Returns one line per problem. */
export function sourceTreeProblems(root: string): string[] {
  return [
    ...listFolder(join(root, 'src'))
      .filter((name) => !LAYERS.includes(name))
      .map((name) => `src/${name} is not a layer listed in tools/tidy/layers.ts`),
    ...LAYERS.flatMap((layer) => readmeProblems(root, layer)),
    ...architectureProblems(root),
    ...globalsProblems(root),
  ];
}

/** Each layer needs a README whose links resolve. */
function readmeProblems(root: string, layer: string): string[] {
  const readme = `src/${layer}/README.md`;
  if (!existsSync(join(root, readme))) return [`${readme} is missing: describe the layer and where to start reading`];
  const links = [...readFileSync(join(root, readme), 'utf8').matchAll(/\]\(([^)#]+)[^)]*\)/g)].map(
    ([, link]) => link as string,
  );
  return links
    .filter((link) => !existsSync(join(root, 'src', layer, link)))
    .map((link) => `${readme} links to ${link}, which doesn't exist`);
}

function architectureProblems(root: string): string[] {
  const text = readFileSync(join(root, 'docs/ARCHITECTURE.md'), 'utf8');
  const rows = [...text.matchAll(/^\| `(\w+)\/` \|/gm)].map(([, layer]) => layer);
  return rows.join() === LAYERS.join() ? [] : [`docs/ARCHITECTURE.md must list the layers as ${LAYERS.join(', ')}`];
}

/** biome.json must ban timers and similar globals in exactly the simulated layers. */
function globalsProblems(root: string): string[] {
  const { overrides } = JSON.parse(readFileSync(join(root, 'biome.json'), 'utf8')) as {
    overrides: { includes: string[]; linter: { rules: { style?: { noRestrictedGlobals?: unknown } } } }[];
  };
  const denying = overrides.find(({ linter }) => linter.rules.style?.noRestrictedGlobals);
  const wanted = ['src/**', ...LAYERS.filter((layer) => !isSimulated(layer)).map((layer) => `!src/${layer}/**`)];
  return denying?.includes.join() === wanted.join() ? [] : [`biome.json must deny globals in ${wanted.join(', ')}`];
}
