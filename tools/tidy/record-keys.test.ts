import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { recordKeys, usesKeys } from './record-keys';
import { Source } from './source';

const SOURCE = `declare const record: Record<string, number>, list: number[], name: string, at: number, tag: 'a' | 'b';
record[name]; // reported
record[name] = 1; // reported
name in record; // reported
record[name || 'a'] ??= 1; // reported
record[tag] = list[at] ?? record.a ?? record[\`unit-\${name}\`];
delete record[name];
Object.hasOwn(record, name) ? record[name] : 0;
Object.hasOwn(record, tag) ? record[name] : 0; // reported
// Safe key: it is one character.
record[name];
`;

test('reports the keys that may be any text, and no others', async () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'record-keys-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'src'));
  writeFileSync(join(root, 'tsconfig.json'), '{ "compilerOptions": { "lib": ["ES2023"], "types": [] } }');
  writeFileSync(join(root, 'src/sample.ts'), SOURCE);
  const wanted = SOURCE.split('\n').flatMap((line, at) =>
    line.endsWith('// reported') ? `src/sample.ts:${at + 1}` : [],
  );
  expect((await recordKeys(root)).map((problem) => problem.split(': ')[0])).toEqual(wanted);
});

test('a file is passed over only if none of its keys could be reported', () => {
  const isChecked = (text: string) => usesKeys(new Source('src/sample.ts', text));
  for (const line of SOURCE.split('\n').filter((each) => each.endsWith('// reported')))
    expect(isChecked(line), line).toBe(true);
  expect(isChecked('record?.[name];')).toBe(true);
  expect(isChecked('record.a + list[0];')).toBe(false);
});
