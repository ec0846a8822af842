import { expect, test } from 'vitest';
import type { Explainer } from '../../../course/schema';
import { type Results, RUNS_MAX, RunCache } from './run-cache';

test('keeps a bounded number of runs, among them those that are wanted', () => {
  let results: Results = new Map();
  const cache = new RunCache({} as Explainer, (changed) => {
    results = changed;
  });

  for (let at = 0; at < 3 * RUNS_MAX; at++) {
    cache.want([String(at), '0']);
    for (let job = cache.next(); job; job = cache.next())
      cache.receive(job.request, { recording: null, events: [], reading: '' });
  }

  expect(results.size).toBe(RUNS_MAX);
  expect([...results.keys()]).toEqual(expect.arrayContaining(['0', String(3 * RUNS_MAX - 1)]));
});
