import { type KeyboardEvent, type PointerEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Courses } from '../../../engine/protocol';
import type { BranchName } from '../../../engine/views/view';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { type Range, within, zoomed } from './axis';
import { entryText } from './entry-text';
import { type Lane, lanesOf, type Mark, ticksOf } from './lanes';
import { awaitedLook, lookAt } from './look';
import { timelineMessages } from './messages';

const LANE = 26;
const AXIS = 20;
const HEADING = 18;
const LABEL = 50;
const MARGIN = 10;
/** Width of the label of one tick. */
const TICK = 76;
const MINUTE = 60_000;
/** What a turn of the wheel by one pixel zooms. */
const WHEEL = 1.003;

interface LanesProps {
  readonly courses: Courses;
  readonly range: Range | null;
  readonly setRange: (range: Range | null) => void;
  readonly selected: HistoryEntry | null;
  readonly select: (entry: HistoryEntry, branch: BranchName) => void;
}

/** A lane for each machine, for the present course of events and for the one beside it; and the moment that is shown. */
export function Lanes({ courses, range, setRange, selected, select }: LanesProps) {
  const words = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const machines = useSession((session) => session.view.machines);
  const past = useSession((session) => session.view.past);
  const { epoch, now } = useSession((session) => session.view.clock);
  const [box, width] = useWidth();
  const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
  const names = guests.map(({ name }) => name).join(' ');
  const { present, other } = courses;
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
  const scale = (width - LABEL - MARGIN) / (shown.to - shown.from);
  const x = (time: Millis) => LABEL + (time - shown.from) * scale;
  const timeAt = (clientX: number) =>
    Math.round(shown.from + (clientX - (box.current?.getBoundingClientRect().left ?? 0) - LABEL) / scale);
  const head = past?.time ?? now;
  const look = (branch: BranchName, time: Millis) => {
    const course = (branch === 'other' && other) || present;
    void lookAt(
      branch,
      branch === 'present' && time >= present.end ? null : Math.min(Math.max(time, course.start), course.end),
    );
  };

  const state = useRef({ shown, whole, timeAt, setRange });
  state.current = { shown, whole, timeAt, setRange };
  useEffect(() => {
    const element = box.current;
    const turn = (event: WheelEvent) => {
      const { shown, whole, timeAt, setRange } = state.current;
      const sideways = event.shiftKey ? event.deltaY : event.deltaX;
      if (event.ctrlKey) setRange(zoomed(shown, whole, WHEEL ** event.deltaY, timeAt(event.clientX)));
      else if (sideways !== 0 && shown !== whole) {
        const shift = (sideways / 400) * (shown.to - shown.from);
        setRange(within({ from: shown.from + shift, to: shown.to + shift }, whole));
      } else return;
      event.preventDefault();
    };
    element?.addEventListener('wheel', turn, { passive: false });
    return () => element?.removeEventListener('wheel', turn);
  }, [box]);

  const press = (event: PointerEvent<HTMLElement>) => {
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
    look(branch, timeAt(event.clientX));
    element.onpointermove = (move) => look(branch, state.current.timeAt(move.clientX));
    element.onpointerup = element.onpointercancel = () => {
      element.onpointermove = null;
    };
  };

  const type = (event: KeyboardEvent) => {
    // Keys go on from the moment asked for last, even if it isn't shown yet.
    const awaited = awaitedLook();
    const head = awaited ? (awaited.time ?? now) : (past?.time ?? now);
    const branch = (awaited ?? past)?.branch ?? 'present';
    const marks = (branch === 'other' ? lanes.other : lanes.present)?.flatMap(({ marks }) => marks) ?? [];
    const at = selected && Math.abs(selected.time - head) < 1 ? selected : null;
    const isAfter = ({ entry }: Mark) => (at ? entry.id > at.id : entry.time > head);
    const isBefore = ({ entry }: Mark) => (at ? entry.id < at.id : entry.time < head);
    const go = (mark: Mark | null) => {
      if (!mark) return;
      select(mark.entry, branch);
      look(branch, mark.entry.time);
    };
    const keys: Record<string, () => void> = {
      ArrowRight: () => go(first(marks.filter(isAfter), 1)),
      ArrowLeft: () => go(first(marks.filter(isBefore), -1)),
      PageDown: () => look(branch, head + MINUTE),
      PageUp: () => look(branch, head - MINUTE),
      Home: () => look(branch, whole.from),
      End: () => void lookAt('present', null),
      '+': () => setRange(zoomed(shown, whole, 0.5, head)),
      '-': () => setRange(zoomed(shown, whole, 2, head)),
      '0': () => setRange(null),
    };
    const key = keys[event.key];
    if (!key || event.ctrlKey || event.altKey) return;
    event.preventDefault();
    key();
  };

  const height = AXIS + lanes.present.length * LANE + (lanes.other ? HEADING + lanes.other.length * LANE : 0);
  const otherTop = AXIS + lanes.present.length * LANE + HEADING;
  const headText = `${clockText(epoch, head).time}${past ? '' : ` (${words.now})`}`;
  const said =
    selected && selected.time === head
      ? `${headText}, ${selected.machine ?? ''} ${entryText(selected, language)}`
      : headText;
  const draw = (list: readonly Lane[], top: number) =>
    list.map((lane, at) => (
      <LaneDrawing key={lane.machine} lane={lane} top={top + at * LANE} x={x} shown={shown} selected={selected} />
    ));
  return (
    <div
      className="lanes"
      ref={box}
      role="slider"
      tabIndex={0}
      aria-label={words.moment}
      title={words.keys}
      aria-valuemin={whole.from}
      aria-valuemax={whole.to}
      aria-valuenow={head}
      aria-valuetext={said}
      onPointerDown={press}
      onKeyDown={type}
    >
      {width > 0 && (
        <svg width={width} height={height} aria-hidden="true">
          {ticksOf(shown.from, shown.to, Math.max(2, (width - LABEL) / TICK), epoch).map((time) => (
            <g key={time} className="lane-tick" transform={`translate(${x(time)})`}>
              <path d={`M0 ${AXIS - 4}V${height}`} />
              <text y={AXIS - 7}>{clockText(epoch, time).time}</text>
            </g>
          ))}
          <g data-branch="present">{draw(lanes.present, AXIS)}</g>
          {lanes.other && other && (
            <g data-branch="other" className="lanes-other">
              <rect x={0} y={otherTop - HEADING} width={width} height={HEADING + lanes.other.length * LANE} />
              <text className="lane-heading" x={4} y={otherTop - 5}>
                {words.other}
              </text>
              {draw(lanes.other, otherTop)}
              <path className="lane-parted" d={`M${Math.max(LABEL, x(other.start))} ${AXIS}V${height}`} />
            </g>
          )}
          {head >= shown.from && head <= shown.to && (
            <g className={past ? 'lane-head lane-past' : 'lane-head'} transform={`translate(${x(head)})`}>
              <path d={`M0 ${AXIS - 4}V${height}`} />
              <path className="lane-grip" d={`M-5 ${AXIS - 10}h10v5l-5 5l-5 -5z`} />
            </g>
          )}
        </svg>
      )}
    </div>
  );
}

const listOf = (names: string): string[] => names.split(' ').filter(Boolean);

/** The nearest event in a direction. */
function first(marks: readonly Mark[], direction: 1 | -1): Mark | null {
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

const SHAPES: Readonly<Record<Mark['sign'], string>> = {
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
      {lane.standing.filter(visible).map(({ from, to, state }) => (
        <path key={from} className={`standing-${state}`} d={`M${left(from)} 8H${right(to)}`} />
      ))}
      {lane.dc.filter(visible).map(({ from, to }) => (
        <path key={from} className="standing-dc" d={`M${left(from)} 3H${right(to)}`} />
      ))}
      {lane.marks
        .filter(({ entry }) => entry.time >= shown.from && entry.time <= shown.to)
        .map(({ entry, sign }) => (
          <g key={entry.id} data-entry={entry.id} transform={`translate(${x(entry.time)} 18)`}>
            <title>{entryText(entry, language)}</title>
            <circle r={7.5} className={entry.id === selected?.id ? 'mark-back mark-selected' : 'mark-back'} />
            <path className={`mark-${sign}`} d={SHAPES[sign]} />
          </g>
        ))}
      <rect className="lane-label-back" width={LABEL - 4} height={LANE} y={1} />
      <text className="lane-label" x={6} y={17}>
        {lane.machine}
      </text>
    </g>
  );
}
