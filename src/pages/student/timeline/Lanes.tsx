import { type KeyboardEvent, type PointerEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import type { BranchName } from '../../../engine/views/view';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { clampRange, type Range, zoomRange } from './axis';
import { entryText } from './entry-text';
import { type Lane, lanesOf, type Mark, ticksOf } from './lanes';
import { timelineMessages } from './messages';
import { pendingSeek, seekTo } from './seek';

const LANE_HEIGHT = 26;
const AXIS_HEIGHT = 20;
const HEADING_HEIGHT = 18;
const LABEL_WIDTH = 50;
const MARGIN = 10;
/** Width of one tick label. */
const TICK_WIDTH = 76;
const MINUTE = 60_000;
/** Zoom factor per pixel of wheel movement. */
const WHEEL_ZOOM = 1.003;

interface LanesProps {
  readonly branches: BranchHistories;
  readonly range: Range | null;
  readonly setRange: (range: Range | null) => void;
  readonly selected: HistoryEntry | null;
  readonly select: (entry: HistoryEntry, branch: BranchName) => void;
}

/** The timeline chart: one lane per machine for each branch, and a playhead at the time being shown. */
export function Lanes({ branches, range, setRange, selected, select }: LanesProps) {
  const t = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const machines = useSession((session) => session.view.machines);
  const past = useSession((session) => session.view.past);
  const { epoch, now } = useSession((session) => session.view.clock);
  const [box, width] = useWidth();
  const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
  const names = guests.map(({ name }) => name).join(' ');
  const { present, other } = branches;
  const lanes = useMemo(
    () => ({
      present: lanesOf(listOf(names), present.history, present.end),
      other: other && lanesOf(listOf(names), other.history, other.end, other.start),
    }),
    [names, present, other],
  );
  const whole: Range = {
    from: Math.min(present.start, present.history[0]?.time ?? present.start),
    to: Math.max(present.end, other?.end ?? 0, present.start + 1_000),
  };
  const shown = range ?? whole;
  const scale = (width - LABEL_WIDTH - MARGIN) / (shown.to - shown.from);
  const x = (time: Millis) => LABEL_WIDTH + (time - shown.from) * scale;
  const timeAt = (clientX: number) =>
    Math.round(shown.from + (clientX - (box.current?.getBoundingClientRect().left ?? 0) - LABEL_WIDTH) / scale);
  const playhead = past?.time ?? now;
  const seek = (branch: BranchName, time: Millis) => {
    const course = (branch === 'other' && other) || present;
    void seekTo(
      branch,
      branch === 'present' && time >= present.end ? null : Math.min(Math.max(time, course.start), course.end),
    );
  };

  const state = useRef({ shown, whole, timeAt, setRange });
  state.current = { shown, whole, timeAt, setRange };
  useEffect(() => {
    const element = box.current;
    const onWheel = (event: WheelEvent) => {
      const { shown, whole, timeAt, setRange } = state.current;
      const sideways = event.shiftKey ? event.deltaY : event.deltaX;
      if (event.ctrlKey) setRange(zoomRange(shown, whole, WHEEL_ZOOM ** event.deltaY, timeAt(event.clientX)));
      else if (sideways !== 0 && shown !== whole) {
        const shift = (sideways / 400) * (shown.to - shown.from);
        setRange(clampRange({ from: shown.from + shift, to: shown.to + shift }, whole));
      } else return;
      event.preventDefault();
    };
    element?.addEventListener('wheel', onWheel, { passive: false });
    return () => element?.removeEventListener('wheel', onWheel);
  }, [box]);

  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    if (event.button !== 0) return;
    const target = event.target as Element;
    const branch = (target.closest('[data-branch]')?.getAttribute('data-branch') ?? 'present') as BranchName;
    const id = target.closest('[data-entry]')?.getAttribute('data-entry');
    const entry = id && (branch === 'other' ? other : present)?.history.find((entry) => entry.id === Number(id));
    if (entry) {
      select(entry, branch);
      return;
    }
    const element = event.currentTarget;
    element.setPointerCapture(event.pointerId);
    seek(branch, timeAt(event.clientX));
    element.onpointermove = (move) => seek(branch, state.current.timeAt(move.clientX));
    element.onpointerup = element.onpointercancel = () => {
      element.onpointermove = null;
    };
  };

  const onKeyDown = (event: KeyboardEvent) => {
    // Continue from the last requested time, even if it isn't displayed yet.
    const pending = pendingSeek();
    const playhead = pending ? (pending.time ?? now) : (past?.time ?? now);
    const branch = (pending ?? past)?.branch ?? 'present';
    const marks = (branch === 'other' ? lanes.other : lanes.present)?.flatMap(({ marks }) => marks) ?? [];
    const at = selected && Math.abs(selected.time - playhead) < 1 ? selected : null;
    const isAfter = ({ entry }: Mark) => (at ? entry.id > at.id : entry.time > playhead);
    const isBefore = ({ entry }: Mark) => (at ? entry.id < at.id : entry.time < playhead);
    const jumpTo = (mark: Mark | null) => {
      if (!mark) return;
      select(mark.entry, branch);
      seek(branch, mark.entry.time);
    };
    const keys: Record<string, () => void> = {
      ArrowRight: () => jumpTo(nearest(marks.filter(isAfter), 1)),
      ArrowLeft: () => jumpTo(nearest(marks.filter(isBefore), -1)),
      PageDown: () => seek(branch, playhead + MINUTE),
      PageUp: () => seek(branch, playhead - MINUTE),
      Home: () => seek(branch, whole.from),
      End: () => void seekTo('present', null),
      '+': () => setRange(zoomRange(shown, whole, 0.5, playhead)),
      '-': () => setRange(zoomRange(shown, whole, 2, playhead)),
      '0': () => setRange(null),
    };
    const key = keys[event.key];
    if (!key || event.ctrlKey || event.altKey) return;
    event.preventDefault();
    key();
  };

  const height =
    AXIS_HEIGHT +
    lanes.present.length * LANE_HEIGHT +
    (lanes.other ? HEADING_HEIGHT + lanes.other.length * LANE_HEIGHT : 0);
  const otherTop = AXIS_HEIGHT + lanes.present.length * LANE_HEIGHT + HEADING_HEIGHT;
  const headText = `${clockText(epoch, playhead).time}${past ? '' : ` (${t.now})`}`;
  const valueText =
    selected && selected.time === playhead
      ? `${headText}, ${selected.machine ?? ''} ${entryText(selected, language)}`
      : headText;
  const draw = (list: readonly Lane[], top: number) =>
    list.map((lane, at) => (
      <LaneDrawing
        key={lane.machine}
        lane={lane}
        top={top + at * LANE_HEIGHT}
        x={x}
        shown={shown}
        selected={selected}
      />
    ));
  return (
    <div
      className="lanes"
      ref={box}
      role="slider"
      tabIndex={0}
      aria-label={t.moment}
      title={t.keys}
      aria-valuemin={whole.from}
      aria-valuemax={whole.to}
      aria-valuenow={playhead}
      aria-valuetext={valueText}
      onPointerDown={onPointerDown}
      onKeyDown={onKeyDown}
    >
      {width > 0 && (
        <svg width={width} height={height} aria-hidden="true">
          {ticksOf(shown.from, shown.to, Math.max(2, (width - LABEL_WIDTH) / TICK_WIDTH), epoch).map((time) => (
            <g key={time} className="lane-tick" transform={`translate(${x(time)})`}>
              <path d={`M0 ${AXIS_HEIGHT - 4}V${height}`} />
              <text y={AXIS_HEIGHT - 7}>{clockText(epoch, time).time}</text>
            </g>
          ))}
          <g data-branch="present">{draw(lanes.present, AXIS_HEIGHT)}</g>
          {lanes.other && other && (
            <g data-branch="other" className="lanes-other">
              <rect
                x={0}
                y={otherTop - HEADING_HEIGHT}
                width={width}
                height={HEADING_HEIGHT + lanes.other.length * LANE_HEIGHT}
              />
              <text className="lane-heading" x={4} y={otherTop - 5}>
                {t.other}
              </text>
              {draw(lanes.other, otherTop)}
              <path className="lane-parted" d={`M${Math.max(LABEL_WIDTH, x(other.start))} ${AXIS_HEIGHT}V${height}`} />
            </g>
          )}
          {playhead >= shown.from && playhead <= shown.to && (
            <g className={past ? 'lane-head lane-past' : 'lane-head'} transform={`translate(${x(playhead)})`}>
              <path d={`M0 ${AXIS_HEIGHT - 4}V${height}`} />
              <path className="lane-grip" d={`M-5 ${AXIS_HEIGHT - 10}h10v5l-5 5l-5 -5z`} />
            </g>
          )}
        </svg>
      )}
    </div>
  );
}

const listOf = (names: string): string[] => names.split(' ').filter(Boolean);

/** The nearest mark in the given direction. */
function nearest(marks: readonly Mark[], direction: 1 | -1): Mark | null {
  return marks.toSorted((a, b) => direction * (a.entry.id - b.entry.id))[0] ?? null;
}

function useWidth() {
  const box = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const measure = () => setWidth(element.clientWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [box, width] as const;
}

const SHAPES: Readonly<Record<Mark['type'], string>> = {
  command: 'M-3 -4L2 0L-3 4',
  fence: 'M1.5 -6L-4 1H0L-1.5 6L4 -1H0Z',
  fault: 'M0 -5L5 0L0 5L-5 0Z',
  members: 'M0 -3.5a3.5 3.5 0 1 0 .01 0Z',
  started: 'M-3.5 -4.5L4.5 0L-3.5 4.5Z',
  stopped: 'M-3.5 -3.5H3.5V3.5H-3.5Z',
  failed: 'M-4 -4L4 4M4 -4L-4 4',
  promoted: 'M0 -5L5 4H-5Z',
};

function LaneDrawing(props: {
  lane: Lane;
  top: number;
  x: (time: Millis) => number;
  shown: Range;
  selected: HistoryEntry | null;
}) {
  const { lane, top, x, shown, selected } = props;
  const language = useSettings((settings) => settings.language);
  const left = (time: Millis) => x(Math.max(time, shown.from));
  const right = (time: Millis) => x(Math.min(time, shown.to));
  const visible = ({ from, to }: Range) => to >= shown.from && from <= shown.to;
  return (
    <g transform={`translate(0 ${top})`}>
      <path className="lane-border" d={`M0 0H${right(shown.to) + MARGIN}`} />
      {lane.states.filter(visible).map(({ from, to, state }) => (
        <path key={from} className={`standing-${state}`} d={`M${left(from)} 8H${right(to)}`} />
      ))}
      {lane.dc.filter(visible).map(({ from, to }) => (
        <path key={from} className="standing-dc" d={`M${left(from)} 3H${right(to)}`} />
      ))}
      {lane.marks
        .filter(({ entry }) => entry.time >= shown.from && entry.time <= shown.to)
        .map(({ entry, type }) => (
          <g key={entry.id} data-entry={entry.id} transform={`translate(${x(entry.time)} 18)`}>
            <title>{entryText(entry, language)}</title>
            <circle r={7.5} className={entry.id === selected?.id ? 'mark-back mark-selected' : 'mark-back'} />
            <path className={`mark-${type}`} d={SHAPES[type]} />
          </g>
        ))}
      <rect className="lane-label-back" width={LABEL_WIDTH - 4} height={LANE_HEIGHT} y={1} />
      <text className="lane-label" x={6} y={17}>
        {lane.machine}
      </text>
    </g>
  );
}
