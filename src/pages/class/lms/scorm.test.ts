import { Scorm12API } from 'scorm-again';
import { expect, test } from 'vitest';
import { codesIn } from '../../../engine/class/code-text';
import { isWorse } from './lms';
import { scormSession } from './scorm';

test('a code of any length is found in the data of scorm-again, and only the last one', async () => {
  const api = new Scorm12API({});
  const lms = scormSession(api);
  for (const length of [100, 9000, 5000, 200]) {
    const code = `QR1.${'x'.repeat(length)}.Q`;
    await lms.report({ grade: { percent: 33.33, passed: false }, code }, false);
    expect(codesIn(api.renderCMIToJSONString())).toEqual([code]);
  }
  await expect(lms.report({ grade: { percent: 101, passed: true }, code: '' }, true)).rejects.toThrow(
    'score.raw: SCORM error',
  );
});

test('a grade never gives way to a worse one', () => {
  expect(isWorse({ percent: 90, passed: false }, { percent: 60, passed: true })).toBe(true);
  expect(isWorse({ percent: 50, passed: false }, { percent: 60, passed: false })).toBe(true);
  expect(isWorse({ percent: 60, passed: true }, { percent: 90, passed: false })).toBe(false);
});
