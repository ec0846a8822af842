import { useEffect, useState } from 'react';
import type { Millis } from '../../../world/time';

/** A hidden tab gets no frames. Playback continues where it was, instead of skipping that time. */
const FRAME_MS_MAX = 500;

export interface Playhead {
  readonly position: Millis;
  readonly isPlaying: boolean;
  readonly playFrom: (position: Millis) => void;
  /** Also pauses. */
  readonly seek: (position: Millis) => void;
  /** At the end, it plays again from the start. */
  readonly togglePlay: () => void;
}

interface Options {
  readonly duration: Millis;
  readonly initial: Millis;
  /** Simulated milliseconds per real one. */
  readonly rate: number;
}

/** The moment that a figure shows. It uses the processor only while it plays. */
export function usePlayhead({ duration, initial, rate }: Options): Playhead {
  const [position, setPosition] = useState(initial);
  const [isPaused, setPaused] = useState(true);
  const isPlaying = !isPaused && position < duration;

  useEffect(() => {
    if (!isPlaying) return;

    let previous: number | undefined;
    let request = requestAnimationFrame(function advance(now) {
      const step = Math.round(rate * Math.min(FRAME_MS_MAX, now - (previous ?? now)));
      previous = now;
      setPosition((shown) => Math.min(duration, shown + step));
      request = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(request);
  }, [isPlaying, duration, rate]);

  const playFrom = (start: Millis) => {
    setPosition(start);
    setPaused(false);
  };

  const seek = (target: Millis) => {
    setPosition(target);
    setPaused(true);
  };

  const togglePlay = () => (position < duration ? setPaused(isPlaying) : playFrom(0));

  return { position, isPlaying, playFrom, seek, togglePlay };
}
