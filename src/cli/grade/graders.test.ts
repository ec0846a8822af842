import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { outcomeOf, PART_REPLAYED } from './graders';

test.each([
  [[50, 50, 50], 'graded'],
  [[50, 70, 50], 'AbortError'],
])('with a limit of 60 s, parts that take %j s end as %s', async (seconds, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const thread = new EventEmitter();
  const outcome = outcomeOf(thread, 60).catch(({ name }: Error) => name);

  for (const [at, each] of seconds.entries()) {
    await vi.advanceTimersByTimeAsync(each * 1000);
    thread.emit('message', at < seconds.length - 1 ? PART_REPLAYED : 'graded');
  }
  expect(await outcome).toBe(expected);
});
