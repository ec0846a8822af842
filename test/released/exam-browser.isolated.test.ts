import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FOLDER, fromClassFile, MIDTERM, STUDENT_H } from './midterm-class';
import { textOf } from './stored';

const BEFORE_THE_END = '2027-01-04T06:40:00Z';
const A_MINUTE_MS = 60_000;

beforeEach(() => {
  const { local }: { local: Record<string, string> } = JSON.parse(textOf(FOLDER, 'sitting.storage.json.br'));
  vi.stubGlobal('localStorage', { getItem: (key: string) => local[key] ?? null });
});

afterEach(() => {
  vi.useRealTimers();
});

test('an exam that was running in 1.3.0 closes practice until its stored end', async () => {
  vi.useFakeTimers({ now: new Date(BEFORE_THE_END) });
  const { useRunningExam } = await import('../../src/pages/shared/state/running-exam');
  expect(useRunningExam.getState()).toBe(MIDTERM);

  vi.advanceTimersByTime(A_MINUTE_MS);
  expect(useRunningExam.getState()).toBeNull();
});

test('the class recognises a browser that 1.3.0 named, when another student signs in there', async () => {
  const { browserId } = await import('../../src/pages/student/classroom/live/browser-id');
  const { client, store } = await fromClassFile();
  const other = store.members().find(({ name }) => name === 'Student B')!;

  await client(other.code).report({ browser: browserId() });

  const { exams } = await client(store.secret).examsOverview();
  const shared = exams[0]?.sharedBrowsers.find(({ student }) => student === STUDENT_H.id);
  expect(shared?.names.toSorted()).toEqual(['Student A', 'Student B']);
});
