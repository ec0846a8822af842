/** What the build (tools/build/downloads.ts) and the chunk loader agree on. */

/** The global function that every `import()` of a chunk is replaced with. */
export const IMPORT_FUNCTION = 'quorateImport';

/** Starts the last line of every chunk, which goes on with the chunk's static imports as a JSON list. */
export const TRAILER = '\n//# imports=';
