import { useMemo, useRef, useState } from 'react';
import { stopsOf } from '../../../course/figures';
import type { Explainer } from '../../../course/schema';
import type { FigureRun } from '../../../engine/figures/figure-run';
import type { Tried } from './outcome';
import { useInSight } from './use-in-sight';
import { usePlayhead } from './use-playhead';
import { useRuns } from './use-runs';

/** In CSS pixels: so far ahead of the reader, a figure begins to load. */
const NEAR = 400;
/** Simulated milliseconds per real one, while things happen. */
const RATE = 1.5;
const END = Number.POSITIVE_INFINITY;

interface Options {
  readonly initial: string;
  /** The value whose result must not be seen yet, because the reader is to predict it. */
  readonly covered?: string;
  /** A class is to predict the result, so the lanes stay empty until time moves. */
  readonly isAwaited?: boolean;
}

/** The values at most `reach` stops from `value`, the nearest first. */
function valuesAround(explainer: Explainer, value: string, reach: number): string[] {
  const values = stopsOf(explainer).map((stop) => stop.value);
  const distance = (other: string) => Math.abs(values.indexOf(other) - values.indexOf(value));

  return values.filter((other) => distance(other) <= reach).sort((a, b) => distance(a) - distance(b));
}

/** The state of a figure: its knob, its time, and the runs behind them. */
export function useFigure(explainer: Explainer, { initial, covered, isAwaited = false }: Options) {
  const ref = useRef<HTMLElement>(null);
  const isNear = useInSight(ref, NEAR);
  const isInSight = useInSight(ref);

  const [value, setValue] = useState(initial);
  const [wasTurned, setTurned] = useState(false);
  const isCovered = value === covered;

  // Any choice is one click away. So is any stop of a slider, for a reader who has begun to drag it.
  const neighbours = explainer.control !== 'slider' || wasTurned ? END : 1;
  const wanted = useMemo(
    () => (isNear ? valuesAround(explainer, value, isInSight ? neighbours : 0) : []),
    [explainer, value, isNear, isInSight, neighbours],
  );
  const { results, retry } = useRuns(explainer, wanted);
  const result = results.get(value);
  const run = result instanceof Error ? undefined : result;

  // The last picture stays until the next has arrived, so that a dragged slider doesn't flicker.
  const [drawn, setDrawn] = useState<FigureRun>();
  if (run && run !== drawn) setDrawn(run);

  const duration = drawn?.recording?.duration ?? 0;
  const isHeld = !isInSight || !run || isCovered;
  const playhead = usePlayhead({ duration, initial: 0, rate: RATE, events: drawn?.events, isHeld });
  const position = isCovered ? 0 : playhead.position;
  const isAtEnd = drawn !== undefined && playhead.position === duration;

  const isWithheld = isCovered || (isAwaited && position === 0);
  const [shown, setShown] = useState<{ readonly run?: FigureRun; readonly previous?: FigureRun }>({});
  if (run && run !== shown.run && !isWithheld) setShown({ run, previous: shown.run });

  // Lanes show the whole run at once. Without them, the result is known only at the end.
  const [tried, setTried] = useState<ReadonlyMap<string, Tried>>(new Map());
  if (run && run === drawn && (run.lanes || isAtEnd) && !isWithheld && !tried.has(value))
    setTried(new Map(tried).set(value, { reading: run.reading, account: run.account }));

  const play = () =>
    matchMedia('(prefers-reduced-motion: reduce)').matches ? playhead.seek(END) : playhead.playFrom(0);

  const turnTo = (next: string) => {
    setValue(next);
    setTurned(true);

    // At the start all settings look alike, and their runs end at slightly different times.
    if (playhead.position === 0) play();
    else if (isAtEnd) playhead.seek(END);
  };

  return {
    explainer,
    ref,
    isNear,
    isInSight,
    value,
    turnTo,
    isCovered,
    /** The run of `value`, once it has arrived. */
    run,
    /** The run in the picture. */
    drawn,
    /** The run that the reader saw before it. */
    previous: shown.previous,
    // The picture may still be that of the covered stop, while the next run is on its way.
    areLanesShown: !isWithheld && drawn === shown.run,
    failure: result instanceof Error ? result : undefined,
    retry,
    playhead: { ...playhead, position },
    /** Plays from the start or, with reduced motion, shows the end. */
    play,
    tried,
    isResultSeen: !isCovered && tried.has(value),
  };
}

export type FigureState = ReturnType<typeof useFigure>;
