import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Finder and Explorer leave these in the folders that they show. */
const FILE_MANAGER_FILES = /^(\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/;

const entriesOf = (folder: string) =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !FILE_MANAGER_FILES.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

/** The names in a folder, the same and in the same order on every system. */
export const listFolder = (folder: string): string[] => entriesOf(folder).map(({ name }) => name);

/** Likewise every file below a folder, by its path from there with forward slashes. */
export const listFiles = (folder: string): string[] =>
  entriesOf(folder).flatMap((entry) =>
    entry.isDirectory() ? listFiles(join(folder, entry.name)).map((path) => `${entry.name}/${path}`) : entry.name,
  );
