import { useEffect, useState } from 'react';
import type { Explainer } from '../../../course/schema';
import { afterPaint } from '../../shared/state/after-paint';
import { type Results, RunCache } from './run-cache';
import { joinQueue, serveQueue } from './run-queue';

/** Simulates the `wanted` values of a figure's knob, in order. The runs last as long as the figure. */
export function useRuns(explainer: Explainer, wanted: readonly string[]) {
  const [results, setResults] = useState<Results>(new Map());
  const [cache] = useState(() => new RunCache(explainer, setResults));

  useEffect(() => joinQueue(cache), [cache]);

  useEffect(() => {
    cache.want(wanted);

    // With few cores, a run that is only computed ahead would delay the frame that answers the knob.
    if (cache.next()?.isShown) void serveQueue();
    else afterPaint(() => void serveQueue());
  }, [cache, wanted]);

  const retry = () => {
    cache.forgetFailures();
    void serveQueue();
  };

  return { results, retry };
}
