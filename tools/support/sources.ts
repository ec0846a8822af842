import { readdirSync, readFileSync } from 'node:fs';
import { Source } from '../tidy/source';

/** The sources of the commands and agents, without tests, by their paths without the extension. */
export const sources: ReadonlyMap<string, Source> = new Map(
  ['src/agents', 'src/programs'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
      .filter((path) => /(?<!\.test)\.ts$/.test(path) && !path.includes('/kit/'))
      .sort()
      .map((path) => [path.slice(0, -'.ts'.length), new Source(path, readFileSync(path, 'utf8'))] as const),
  ),
);

/** The files that each one imports. */
export const imports: ReadonlyMap<string, readonly string[]> = new Map(
  [...sources].map(([name, source]) => [name, source.imports().map(({ path }) => path)]),
);
