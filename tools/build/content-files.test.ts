import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runnerImport } from 'vite';
import { afterAll, expect, test } from 'vitest';
import { contentFiles } from './content-files.mjs';
import { readFolder } from './labs';

const root = mkdtempSync(join(tmpdir(), 'quorate-content-'));
afterAll(() => rmSync(root, { recursive: true }));

const SCRIPT = 'node1# echo \\\n  one\n';
mkdirSync(join(root, 'lab/wrong'), { recursive: true });
writeFileSync(join(root, 'lab/wrong/slip.sh'), `\ufeff${SCRIPT.replaceAll('\n', '\r\n')}`);

test('a lab is built the same after Notepad and Finder have touched it', () => {
  writeFileSync(join(root, 'lab/.DS_Store'), '\0');
  expect(readFolder(join(root, 'lab'))).toEqual({ 'wrong/slip.sh': SCRIPT });
});

test('imported text has neither a byte order mark nor carriage returns', async () => {
  writeFileSync(join(root, 'main.js'), "export { default as text } from './lab/wrong/slip.sh?raw';");
  const { module } = await runnerImport<{ text: string }>(join(root, 'main.js'), { plugins: [contentFiles()] });
  expect(module.text).toBe(SCRIPT);
});
