import { layerOf, mayImport } from './layers';
import type { Rule } from './source';

/** `quorate conformance` loads the replay harness on demand. */
const CONFORMANCE = 'test/conformance';

/** A layer imports only from lower layers. Outside src/, it may import only content/, docs/ and package.json. */
export const layerImports: Rule = (source) => {
  const layer = layerOf(source.path);
  if (layer === undefined) return [];
  return source.imports().flatMap(({ path, name }) => {
    if (/^(content\/|docs\/|package\.json$)/.test(path) || (layer === 'cli' && path.startsWith(CONFORMANCE))) return [];
    const other = layerOf(path);
    if (other === undefined) return [source.finding(name, `${layer}/ imports ${path}, which isn't in src/`)];
    if (mayImport(layer, other)) return [];
    return [source.finding(name, `${layer}/ imports from ${other}/, which is not below it in tools/tidy/layers.ts`)];
  });
};
