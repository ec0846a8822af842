import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Rolldown } from 'vite';
import { listFiles } from '../folders.ts';

export const ROOT = resolve(fileURLToPath(import.meta.url), '../../..');

export type Chunk = Rolldown.OutputChunk;

/** A module's path from the project root, with forward slashes. */
export const sourcePath = (id: string): string => relative(ROOT, id).replaceAll('\\', '/');

/** The absolute path of every file below some folders of the project. */
export const filesBelow = (folders: readonly string[]): string[] =>
  folders.flatMap((folder) => listFiles(join(ROOT, folder)).map((path) => join(ROOT, folder, path)));

/** The chunks of a bundle and the imports between them. */
export class ChunkGraph {
  readonly chunks: readonly Chunk[];
  readonly #byFile: ReadonlyMap<string, Chunk>;

  constructor(output: readonly (Chunk | Rolldown.OutputAsset)[]) {
    this.chunks = output.filter((file) => file.type === 'chunk');
    this.#byFile = new Map(this.chunks.map((chunk) => [chunk.fileName, chunk]));
  }

  /** The chunk that contains a module, given by its path from the project root or by its virtual id. */
  chunkOf(module: string): Chunk {
    const id = module.startsWith('\0') ? module : resolve(ROOT, module).replaceAll('\\', '/');
    const chunk =
      this.chunks.find(({ facadeModuleId }) => facadeModuleId === id) ??
      this.chunks.find(({ moduleIds }) => moduleIds.includes(id));
    if (!chunk) throw new Error(`no chunk contains ${module}`);
    return chunk;
  }

  /** The given chunks, their static imports, and the dynamic imports that `follow` accepts. */
  reach(from: readonly Chunk[], follow: (lazy: Chunk) => boolean = () => false): Chunk[] {
    const found = new Set(from);
    const chunksNamed = (files: readonly string[]) => files.flatMap((file) => this.#byFile.get(file) ?? []);
    for (const { imports, dynamicImports } of found)
      for (const next of [...chunksNamed(imports), ...chunksNamed(dynamicImports).filter(follow)]) found.add(next);
    return [...found];
  }
}

/** The files of some chunks, with their style sheets and the assets that those refer to. */
export const filesOf = (chunks: readonly Chunk[]): string[] => [
  ...new Set(
    chunks.flatMap(({ fileName, viteMetadata }) => [
      fileName,
      ...(viteMetadata?.importedCss ?? []),
      ...(viteMetadata?.importedAssets ?? []),
    ]),
  ),
];
