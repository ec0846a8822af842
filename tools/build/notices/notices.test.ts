import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { noticesText } from './notices';

test('the notices have the license of each bundled package and font, and of no other', () => {
  const modules = ['node_modules/react/index.js', 'node_modules/@bufbuild/cel/dist/esm/index.js'];
  const text = noticesText([...modules, 'src/pages/shared/styles/workspace.css'].map((path) => resolve(path)));
  expect(text).toMatch(/^react [\d.]+ \(MIT\)\n=+\n\nMIT License\s+Copyright \(c\) Meta/m);
  expect(text).toMatch(/^@bufbuild\/cel .*License text: Apache-2\.0\n=+\s+Apache License/ms);
  expect(text).toContain('SIL OPEN FONT LICENSE');
  expect(text).not.toContain('monaco');
});

test('they include what Monaco and xterm.js carry inside them, where that is bundled', () => {
  const monaco = (path: string) => resolve('node_modules/monaco-editor/esm', path);
  const text = noticesText([
    monaco('vs/base/browser/dompurify/dompurify.js'),
    monaco('vs/base/browser/ui/codicons/codicon/codicon.css'),
    monaco('external/@vscode/diff/dist/api.js'),
    resolve('node_modules/@xterm/xterm/lib/xterm.mjs'),
  ]);
  expect(text).toMatch(/^dompurify [\d.]+ \(\(MPL-2\.0 OR Apache-2\.0\)\)\n=+\s+Apache License/m);
  for (const part of [/Cure53/, /^Codicons.*CC-BY-4\.0/m, /^@vscode\/diff \d/m, /Fabrice Bellard/])
    expect(text).toMatch(part);
  expect(noticesText([monaco('vs/base/common/arrays.js')])).not.toMatch(/dompurify|Codicons/i);
});

const root = mkdtempSync(join(tmpdir(), 'quorate-notices-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Installs a package, and returns the path of its last file. */
function install(name: string, files: Record<string, string>, dependencies = {}): string {
  const manifest = JSON.stringify({ name, version: '1.0.0', license: 'MIT', dependencies });
  let path = '';
  for (const [file, content] of Object.entries({ 'package.json': manifest, ...files })) {
    path = join(root, 'node_modules', name, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
  return path;
}

const LICENSE = 'Copyright (c) 2020 Host Ltd.';

test('a package without a license stops the build', () => {
  expect(() => noticesText([install('unlicensed', { 'index.js': '' })])).toThrow('unlicensed has no license file');
});

test.each([
  ['index.js', '/* Copyright (c) 2019-present, The Guest authors */', 'The Guest'],
  ['index.js', '/*! @license Lib 1.0 | (c) Guest and others */', '(c) Guest'],
  ['icons.css', '@font-face { src: url("./fonts/guest.woff2?v=2") }', 'guest.woff2'],
  ['logo.svg', '<svg/>', 'logo.svg'],
  ['vendor/guest/index.js', '', 'a copy of guest'],
])("somebody else's work in a package's %s stops the build: %j", (file, content, named) => {
  expect(() => noticesText([install('host', { LICENSE, [file]: content })])).toThrow(named);
});

test("a package's own copyright needs no more, and a copy of a dependency brings that one's license", () => {
  install('inner', { LICENSE: 'Copyright Inner Inc. You may.' });
  const files = { LICENSE, 'lib/inner/index.js': '// Copyright 2021 Host Ltd.\n// Copyright Inner Inc.' };
  expect(noticesText([install('outer', files, { inner: '1' })])).toMatch(
    /^inner 1\.0\.0 \(MIT\)\n=+\s+Copyright Inner Inc\. You may\./m,
  );
});
