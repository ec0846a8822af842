import { dirname } from 'node:path/posix';
import type { Finding, Rule } from './source';

/** The only file that may import manifests. */
const REGISTRY = 'src/programs/families.ts';
const MANIFEST = /^src\/programs\/(?!kit\/manifest\b).+\/manifest(\.ts)?$/;

/** A program family is registered only through its manifest, which lazily loads only files from its own folder. */
export const manifests: Rule = (source) => {
  if (source.isTest || source.path === REGISTRY) return [];
  const found: Finding[] = [];
  const own = `${dirname(source.path)}/`;
  for (const { path, name, lazy } of source.imports()) {
    if (MANIFEST.test(path)) found.push(source.finding(name, `only ${REGISTRY} imports manifests`));
    if (lazy && MANIFEST.test(source.path) && !path.startsWith(own))
      found.push(source.finding(name, `a manifest loads only files of its own folder, not ${path}`));
  }
  return found;
};
