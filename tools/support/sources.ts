import { readFileSync } from 'node:fs';
import { listFiles } from '../folders';
import { Source } from '../tidy/source';

/** The sources of the commands and agents, without tests, by their paths without the extension. */
export const sources: ReadonlyMap<string, Source> = new Map(
  ['src/agents', 'src/programs'].flatMap((folder) =>
    listFiles(folder)
      .map((path) => `${folder}/${path}`)
      .filter((path) => /(?<!\.test)\.ts$/.test(path) && !path.includes('/kit/'))
      .sort()
      .map((path) => [path.slice(0, -'.ts'.length), new Source(path, readFileSync(path, 'utf8'))] as const),
  ),
);

/** The files that each one imports. */
export const imports: ReadonlyMap<string, readonly string[]> = new Map(
  [...sources].map(([name, source]) => [name, source.imports().map(({ path }) => path)]),
);
