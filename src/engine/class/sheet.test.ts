import { expect, test } from 'vitest';
import { labOfTaskCode } from '../../drills/tasks/link';
import { readLab } from '../../lab/format/read-lab';
import { sheetOf } from './sheet';

test.each([
  ['exam-set-2-5-30-2', '', true],
  ['exam-set-2-5-30-2', 'Student A', false],
  ['exam-2-5-30-2', '', false],
])('whether the sheet of %s for "%s" is only an example draw', (code, name, isExampleDraw) => {
  expect(sheetOf(readLab(null, labOfTaskCode(code)), name)).toMatchObject({ isExampleDraw });
});

test('a sheet calls no goal optional where a pass mark needs its points', () => {
  const exam = readLab(null, labOfTaskCode('exam-2-5-30-2'));
  const hasOptional = (passMark?: number) =>
    sheetOf({ ...exam, passMark }, '').goals.some(({ isOptional }) => isOptional);

  expect(hasOptional(exam.passMark)).toBe(false);
  expect(hasOptional(undefined)).toBe(true);
});
