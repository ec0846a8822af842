import { Scorm12API } from 'scorm-again';
import { expect, test } from 'vitest';
import { codesIn } from '../../../engine/class/code-text';
import type { DeliveryCheck } from './delivery';
import { bestOf } from './lms';
import { scormSession } from './scorm';

const codeOf = (length: number) => `QR1.${'x'.repeat(length)}.Q`;
const HALF = { percent: 50, passed: false };

const unobserved: DeliveryCheck = async (commit) => {
  commit();
  return 'unknown';
};

/** An LMS that keeps so many characters of `suspend_data`, silently, and may have no interactions. */
function limitedLms(suspendMax: number, hasInteractions: boolean, data = new Map<string, string>()) {
  const yes = () => 'true';
  const lms = scormSession(
    {
      LMSInitialize: yes,
      LMSFinish: yes,
      LMSCommit: yes,
      LMSGetLastError: () => '401',
      LMSGetValue: (element) => data.get(element) ?? '',
      LMSSetValue(element, value) {
        if (element.includes('interactions') && !hasInteractions) return 'false';
        data.set(element, value.slice(0, suspendMax));
        return 'true';
      },
    },
    unobserved,
  );
  return { lms, data };
}

test('a long code is resumable where the LMS has room; elsewhere the score and the earlier code stay', async () => {
  const moodle = limitedLms(64_000, true);
  expect(await moodle.lms.report({ grade: HALF, code: codeOf(9000) }, false)).toEqual({
    isResumable: true,
    isReported: true,
    isConfirmed: false,
  });
  const { lms, data } = limitedLms(4096, false);
  await lms.report({ grade: { percent: 0, passed: false }, code: codeOf(100) }, false);
  expect(await lms.report({ grade: HALF, code: codeOf(9000) }, false)).toEqual({
    isResumable: false,
    isReported: false,
    isConfirmed: false,
  });
  expect([data.get('cmi.core.score.raw'), data.get('cmi.suspend_data')]).toEqual(['50', codeOf(100)]);
});

test.each([
  [50, false, 'incomplete'],
  [50, true, 'passed'],
  [100, false, 'passed'],
])('required goals met at %i percent, handed in: %s, is %s', async (percent, final, status) => {
  const { lms, data } = limitedLms(4096, true);
  await lms.report({ grade: { percent, passed: true }, code: codeOf(9) }, final);
  expect(data.get('cmi.core.lesson_status')).toBe(status);
});

test('the interactions of scorm-again hold a code of any length, and only the last one', async () => {
  const api = new Scorm12API({});
  const lms = scormSession(api, unobserved);
  for (const length of [100, 9000, 5000, 200]) {
    await lms.report({ grade: { percent: 33.33, passed: false }, code: codeOf(length) }, false);
    const { interactions } = JSON.parse(api.renderCMIToJSONString()).cmi;
    expect(codesIn(JSON.stringify(interactions))).toEqual([codeOf(length)]);
  }
  await expect(lms.report({ grade: { percent: 101, passed: true }, code: '' }, true)).rejects.toThrow(
    'score.raw: SCORM error',
  );
});

test('a grade never gives way to a worse one', () => {
  expect(bestOf({ percent: 90, passed: false }, { percent: 60, passed: true })).toEqual({ percent: 90, passed: true });
  expect(bestOf({ percent: 50, passed: false }, { percent: 60, passed: false })).toEqual({
    percent: 60,
    passed: false,
  });
});

test('complete work that was not handed in keeps its score against less at the next launch', async () => {
  const { lms, data } = limitedLms(4096, true);
  await lms.report({ grade: { percent: 80, passed: true }, code: codeOf(100) }, false);
  expect(data.get('cmi.core.lesson_status')).toBe('incomplete');
  expect(bestOf({ percent: 70, passed: true }, limitedLms(4096, true, data).lms.best).percent).toBe(80);
});

test('a failed exam stays failed during the next sitting, which is kept beside it, until one passes', async () => {
  const { lms, data } = limitedLms(4096, true);
  const [code, latest] = [codeOf(10), codeOf(20)];
  await lms.report({ grade: HALF, code, exam: 'finished' }, false);
  await lms.report({ grade: HALF, code, latest, exam: 'running' }, false);
  expect(data.get('cmi.core.lesson_status')).toBe('failed');
  expect(limitedLms(4096, true, data).lms).toMatchObject({ code, latest });

  await lms.report({ grade: { percent: 80, passed: true }, code: latest, exam: 'finished' }, false);
  expect(data.get('cmi.core.lesson_status')).toBe('passed');
});
