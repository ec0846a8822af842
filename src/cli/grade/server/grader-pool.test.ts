import { expect, onTestFinished, test, vi } from 'vitest';
import type { Grader } from '../graders';
import { GraderPool } from './grader-pool';

test('slow replays give up their places, within a limit on threads', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const started: string[] = [];
  const jobs = [...'abcde'].map((id) => ({
    id,
    owner: id,
    isRetry: false,
    run: () => new Promise<void>(() => started.push(id)),
  }));
  const pool = new GraderPool(() => ({}) as Grader, 2);

  const startedAfter = (ms: number) => {
    vi.advanceTimersByTime(ms);
    pool.offer(jobs, () => {});
    return started.join('');
  };
  expect([0, 1_000, 15_000, 20_000].map(startedAfter)).toEqual(['ab', 'ab', 'abcd', 'abcd']);
});
