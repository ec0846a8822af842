import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labCatalogue } from './labs';

test.each([
  'id: web\ntitle:\n  ko: 웹\n\n# A comment\n  en: Web\ngoals:\n- title: Other\n"world": bare',
  'id: &name Web\ntitle: {ko: 웹, en: *name}\nworld: bare\n',
  JSON.stringify({ title: { ko: '웹', en: 'Web' }, world: 'bare' }, null, 2),
])('a lab is listed whatever the layout of its file: %j', (text) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-labs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'web'));
  writeFileSync(join(folder, 'web', 'lab.yaml'), text);

  expect(labCatalogue(folder).labs).toMatchObject([{ title: { ko: '웹', en: 'Web' }, world: 'bare' }]);
});
