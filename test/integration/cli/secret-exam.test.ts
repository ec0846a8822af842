import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { newExamKeys, secretExam } from '../../../src/classroom/sittings/new-exam';
import { packLab } from '../../../src/cli/lab-author';
import { packageCommand } from '../../../src/cli/package';
import { packZip } from '../../../src/lab/format/pack';

const root = mkdtempSync(join(tmpdir(), 'quorate-secret-exam-'));
const exam = join(root, 'exam.zip');
writeFileSync(exam, packZip(secretExam(newExamKeys(), { minutes: 30, skills: [] })));

afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(root, { recursive: true }));

test.each([
  ['a student edition', packLab, [exam, '--student-edition']],
  ['a zip', packLab, [exam]],
  ['a link', packLab, [exam, '--link', 'http://page/']],
  ['an LMS package', packageCommand, ['scorm', exam]],
])('an exam with a secret is not made into %s', async (name, command, args) => {
  const output = join(root, `${name}.zip`);

  await expect(command([...args, '-o', output])).rejects.toThrow('only on a class server');
  expect(existsSync(output)).toBe(false);
});

test('its instructor can still pack it whole', async () => {
  const output = join(root, 'whole.zip');
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);

  expect(await packLab([exam, '--no-student-edition', '-o', output])).toBe(0);
  expect(existsSync(output)).toBe(true);
}, 60_000);
