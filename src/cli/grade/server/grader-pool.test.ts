import { expect, onTestFinished, test, vi } from 'vitest';
import type { Grader } from '../graders';
import { GraderPool } from './grader-pool';

test('slow replays give up their places, within a limit on threads, but starved ones don’t', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const usage = vi.spyOn(process, 'cpuUsage');
  onTestFinished(() => usage.mockRestore());
  const started: string[] = [];
  const jobs = [...'abcde'].map((id) => ({
    id,
    owner: id,
    isRetry: false,
    run: () => new Promise<void>(() => started.push(id)),
  }));
  const pool = new GraderPool(() => ({}) as Grader, 2);

  const startedAfter = (processorSeconds: number) => {
    vi.advanceTimersByTime(20_000);
    usage.mockReturnValue({ user: processorSeconds * 1e6, system: 0 });
    pool.offer(jobs, () => {});
    return started.join('');
  };
  expect([0, 20, 30, 100].map(startedAfter)).toEqual(['ab', 'ab', 'abcd', 'abcd']);
});
