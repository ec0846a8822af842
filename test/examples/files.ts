import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listFiles } from '../../tools/folders';
import { parseTranscript, type Transcript } from './transcript';

const PROGRAMS = fileURLToPath(new URL('../../src/programs', import.meta.url));

export interface ExampleFile {
  readonly path: string;
  /** Family and noun: `pcs resource`. */
  readonly name: string;
  readonly text: string;
  readonly transcript: Transcript;
}

/** Every `examples/NOUN.txt` of a family of programs. */
export function exampleFiles(): ExampleFile[] {
  return listFiles(PROGRAMS)
    .filter((path) => /\/examples\/[^/]+\.txt$/.test(path))
    .sort()
    .map((path) => {
      const text = readFileSync(join(PROGRAMS, path), 'utf8');
      const name = path
        .replace(/^[^/]+\//, '')
        .replace('/examples/', ' ')
        .replace('.txt', '');
      return { path: join(PROGRAMS, path), name, text, transcript: parseTranscript(text) };
    });
}
