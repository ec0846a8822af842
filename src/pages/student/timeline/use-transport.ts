import { useEffect, useMemo, useState } from 'react';
import { isNotableEvent } from '../../../engine/timeline/notable';
import type { Speed } from '../../../engine/view';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import type { StripPhase } from '../../shared/ui/TimeStrip';
import { askPlayback } from '../finale/ask';
import { isCurrent, rangeOf } from './account-range';
import type { Range } from './axis';
import { seekTo } from './seek';
import { stripPhases } from './strip-phases';
import { useBranches } from './use-branches';

/** Without an incident, the scrubber covers this much of the past. */
const RECENT_MS = 60_000;
const REPLAY_TICK_MS = 50;

/** Control of time on the stage, whether that shows the present, the past or a recording. */
interface Transport extends Range {
  readonly position: number;
  readonly events: readonly number[];
  readonly phases: readonly StripPhase[];
  readonly speed: Speed;
  setSpeed(speed: Speed): void;
  togglePause(): void;
  step(): void;
  /** Absent where there is no past to go to. */
  seek?(position: number): void;
}

const LIVE = { setSpeed: act.speed, togglePause: act.togglePause, step: act.step };

export function useTransport(): Transport {
  const playback = useSession(({ view }) => view.playback);
  const speed = useSession(({ view }) => view.clock.speed);
  const own = useOwnTransport(speed);
  if (!playback) return own;
  const { position = 0, length = 0, events = [] } = playback.track ?? {};
  const seek = playback.track && ((to: number) => void askPlayback('seek', to).catch(showError));
  return { from: 0, to: length, position, events, phases: [], speed, ...LIVE, seek };
}

/** Covers the latest incident. Its right end is the present, however long ago the incident was. */
function useOwnTransport(speed: Speed): Transport {
  const branches = useBranches();
  const language = useSettings((settings) => settings.language);
  const past = useSession(({ view }) => view.past);
  const name = past?.branch ?? 'present';
  const branch = name === 'other' ? branches?.other : branches?.present;
  const latest = useSession(({ view }) => view.accounts[name].at(-1));
  const track = useMemo(() => {
    const { history = [], start = 0, end = 0 } = branch ?? {};
    const account = latest && (latest.to ?? end) >= start && isCurrent(latest, end) ? latest : undefined;
    const range = account ? rangeOf(account, end) : { from: end - RECENT_MS, to: end };
    const [from, to] = [Math.round(Math.max(start, range.from)), Math.round(Math.min(end, range.to))];
    const times = history.flatMap((entry) =>
      entry.time >= from && entry.time <= to && isNotableEvent(entry) ? entry.time : [],
    );
    return { from, to, events: [...new Set(times)], phases: account ? stripPhases(account, end, language) : [] };
  }, [branch, latest, language]);
  const [replaySpeed, setReplaySpeed] = usePastReplay(track.to, branch?.end ?? 0);
  const show = (time: number | null) => {
    setReplaySpeed(0);
    void seekTo(name, time);
  };
  const seek = (time: number) => show(time >= track.to ? null : time);
  if (!past) return { ...track, position: track.to, speed, ...LIVE, seek };
  const step = () =>
    show(branch?.history.find((entry) => entry.time > past.time && isNotableEvent(entry))?.time ?? null);
  const togglePause = () => setReplaySpeed(replaySpeed === 0 ? 1 : 0);
  return { ...track, position: past.time, speed: replaySpeed, setSpeed: setReplaySpeed, togglePause, step, seek };
}

/** Plays the displayed past forwards, and returns to the present at the end of the track, or else of the branch. */
function usePastReplay(trackEnd: number, branchEnd: number) {
  const [speed, setSpeed] = useState<Speed>(0);
  const isPast = useSession(({ view }) => view.past !== null);
  useEffect(() => {
    const { past } = useSession.getState().view;
    if (!isPast || !past || speed === 0) return setSpeed(0);
    const end = past.time < trackEnd ? trackEnd : branchEnd;
    let { time } = past;
    const timer = setInterval(() => {
      if (document.hidden) return;
      time += REPLAY_TICK_MS * speed;
      void seekTo(past.branch, time < end ? Math.round(time) : null);
    }, REPLAY_TICK_MS);
    // Any other control may move in time too, and the next tick would take that back.
    const listening = new AbortController();
    const yieldTo = ({ target }: Event) => {
      if (!(target instanceof Element && target.closest('.scrubber'))) setSpeed(0);
    };
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, yieldTo, { capture: true, signal: listening.signal });
    return () => {
      clearInterval(timer);
      listening.abort();
    };
  }, [speed, isPast, trackEnd, branchEnd]);
  return [speed, setSpeed] as const;
}
