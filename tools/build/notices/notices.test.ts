import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { DERIVED, noticesText } from './notices';

test('the notices have the license of each bundled package and font, and of no other', () => {
  const modules = ['node_modules/react/index.js', 'node_modules/@bufbuild/cel/dist/esm/index.js'];
  const text = noticesText([...modules, 'src/pages/shared/styles/workspace.css'].map((path) => resolve(path)));
  expect(text).toMatch(/^react [\d.]+ \(MIT\)\n=+\n\nMIT License\s+Copyright \(c\) Meta/m);
  expect(text).toMatch(/^@bufbuild\/cel .*License text: Apache-2\.0\n=+\s+Apache License/ms);
  expect(text).toContain('SIL OPEN FONT LICENSE');
  expect(text).not.toContain('monaco');
});

test('a package without a license stops the build', ({ onTestFinished }) => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-notices-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, 'node_modules/unlicensed');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"name":"unlicensed"}');
  expect(() => noticesText([join(folder, 'index.js')])).toThrow('unlicensed has no license file');
});

test('derived-files.json names only sources that exist', () => {
  expect(DERIVED.flatMap(({ paths }) => paths).filter((path) => !existsSync(path))).toEqual([]);
});
