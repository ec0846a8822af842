import { afterEach, expect, test, vi } from 'vitest';
import { DownloadStatus } from './status';

afterEach(() => vi.useRealTimers());

test('working time stands still until the last failed download has arrived', () => {
  vi.useFakeTimers();
  const status = new DownloadStatus();
  const [first, second, start] = [{}, {}, status.workingTime()];
  for (const [source, state, combined] of [
    [first, 'offline', 'offline'],
    [second, 'missing', 'missing'],
    [second, 'ok', 'offline'],
  ] as const) {
    status.report(source, state);
    vi.advanceTimersByTime(60_000);
    expect([status.state, status.workingTime()]).toEqual([combined, start]);
  }
  status.report(first, 'ok');
  vi.advanceTimersByTime(5);
  expect([status.state, status.workingTime()]).toEqual(['ok', start + 5]);
});
