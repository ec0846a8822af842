import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { noticesText } from '../build/notices/notices';
import { byAuditOfBundle } from './audit';

const folder = mkdtempSync(join(tmpdir(), 'quorate-audit-'));
afterAll(() => rmSync(folder, { recursive: true }));
const notices = join(folder, 'notices.txt');
writeFileSync(notices, noticesText([join(process.cwd(), 'node_modules/yaml/dist/index.js')]));

const judged = (report: object) =>
  byAuditOfBundle(notices)({ succeeded: false, stdout: JSON.stringify(report), output: '', processorSeconds: 0 });
const affected = { via: [{ title: 'Stack overflow', severity: 'high', url: 'https://example.com/1' }] };

test('an advisory for a bundled package fails the check', () => {
  const tally = judged({ vulnerabilities: { yaml: affected } });
  expect(tally).toMatchObject({ passed: 0, failed: 1 });
  expect(tally.text).toContain('yaml: high: Stack overflow');
});

test('an advisory for a development tool does not', () => {
  expect(judged({ vulnerabilities: { vitest: affected } })).toMatchObject({ passed: 1, failed: 0 });
});

test('without a report the check is skipped', () => {
  expect(judged({ statusCode: 405 })).toMatchObject({
    passed: 0,
    failed: 0,
    skipped: ['the registry gave no audit report (HTTP 405)'],
  });
});
