import { readdirSync, readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { STORED_ITEMS } from './stored-items';

vi.mock('../../shared/terminals/pool', () => ({ saveScreens: () => {}, wipeScreens: () => {} }));

const FOLDERS = ['src/pages', 'src/engine', 'src/classroom'];
/** This one is kept by the LMS. */
const NOT_IN_BROWSER = ['quorate.result'];

const NAMES = [
  /['"`](quorate\.[\w.-]+)/g,
  /(?:(?:openDB|connectDatabase)(?:<\w+>)?|Storage\.(?:setItem|write))\(\s*['"`]([\w.-]+)/g,
  /DATABASE = .*'([\w-]+)';/g,
];

const namesIn = (source: string) => NAMES.flatMap((pattern) => [...source.matchAll(pattern)].map(([, name]) => name!));

const undeclaredIn = (source: string) =>
  namesIn(source).filter((name) => !Object.hasOwn(STORED_ITEMS, name) && !NOT_IN_BROWSER.includes(name));

test('every key and database in the sources is declared', () => {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file}`),
  );
  const sources = files.filter((file) => /(?<!\.test)\.tsx?$/.test(file)).map((file) => readFileSync(file, 'utf8'));

  expect(sources.flatMap(undeclaredIn)).toEqual([]);
});

test.each([
  "const KEY = 'quorate.new';",
  "connectDatabase<Schema>('notes', 'items')",
  "localStorage.setItem('seen', text)",
])('%s would be noticed', (source) => expect(undeclaredIn(source)).toHaveLength(1));
