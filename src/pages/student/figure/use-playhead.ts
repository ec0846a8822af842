import { useEffect, useState } from 'react';
import type { Millis } from '../../../world/time';

/** A hidden tab gets no frames. Playback continues where it was, instead of skipping that time. */
const FRAME_MS_MAX = 500;
/** The real time that a wait between two events may take. */
const WAIT_MS_MAX = 2000;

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
  /** When something happens, in order. If they are given, playback hurries through the waits between them. */
  readonly events?: readonly Millis[];
  /** Time stands still meanwhile, and then goes on. */
  readonly isHeld?: boolean;
}

function advanced(position: Millis, realMs: number, { duration, rate, events }: Omit<Options, 'initial'>): Millis {
  if (!events) return Math.min(duration, position + Math.round(rate * realMs));

  const from = events.findLast((time) => time <= position) ?? 0;
  const to = events.find((time) => time > position) ?? duration;
  const hurried = Math.min(to, position + ((to - from) * realMs) / WAIT_MS_MAX);

  return Math.min(duration, Math.round(Math.max(hurried, position + rate * realMs)));
}

/** The moment that a figure shows. It uses the processor only while it plays. */
export function usePlayhead({ duration, initial, rate, events, isHeld = false }: Options): Playhead {
  const [position, setPosition] = useState(initial);
  const [isPaused, setPaused] = useState(true);
  const isPlaying = !isPaused && position < duration;

  useEffect(() => {
    if (!isPlaying || isHeld) return;

    let previous: number | undefined;
    let request = requestAnimationFrame(function advance(now) {
      const realMs = Math.min(FRAME_MS_MAX, now - (previous ?? now));
      previous = now;
      if (realMs > 0) setPosition((shown) => advanced(shown, realMs, { duration, rate, events }));
      request = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(request);
  }, [isPlaying, isHeld, duration, rate, events]);

  const playFrom = (start: Millis) => {
    setPosition(start);
    setPaused(false);
  };

  const seek = (target: Millis) => {
    setPosition(target);
    setPaused(true);
  };

  const togglePlay = () => (position < duration ? setPaused(isPlaying) : playFrom(0));

  return { position: Math.min(position, duration), isPlaying, playFrom, seek, togglePlay };
}
