import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useRef } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import type { BranchName, PublicView } from '../../../engine/views/view';
import { entryOf } from '../../../kernel/records';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { useSize } from '../../shared/ui/use-size';
import { textWidth } from '../topology/chips';
import { clampRange, type Range, zoomRange } from './axis';
import { entryText } from './entry-text';
import type { Incident } from './incident';
import { LaneDrawing } from './LaneDrawing';
import { type Lane, lanesOf, type Mark, ticksOf } from './lanes';
import { timelineMessages } from './messages';
import { OutageBands } from './OutageBands';
import { PHASES_HEIGHT, Phases } from './Phases';
import { pendingSeek, seekTo } from './seek';

const LANE_HEIGHT = { min: 23, max: 72 } as const;
const AXIS_HEIGHT = 17;
const HEADING_HEIGHT = 18;
const LABEL_WIDTH_MAX = 120;
const MARGIN = 10;
/** Width of one tick label. */
const TICK_WIDTH = 76;
const MINUTE = 60_000;
/** Zoom factor per pixel of wheel movement. */
const WHEEL_ZOOM = 1.003;

interface LanesProps {
  readonly branches: BranchHistories;
  readonly range: Range | null;
  /** The incident whose phases are labelled. */
  readonly incident: Incident | undefined;
  /** The height that the lanes may fill. */
  readonly room: number;
  readonly setRange: (range: Range | null) => void;
  readonly selected: HistoryEntry | null;
  readonly select: (entry: HistoryEntry, branch: BranchName) => void;
}

/** The timeline chart: one lane per machine for each branch, and a playhead at the time being shown. */
export function Lanes({ branches, range, incident, room, setRange, selected, select }: LanesProps) {
  const t = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const machines = useSession((session) => session.view.machines);
  const past = useSession((session) => session.view.past);
  const epoch = useSession((session) => session.view.clock.epoch);
  // Rounded, so that the lanes aren't drawn again on every tick of the clock.
  const now = useSession((session) => Math.ceil(session.view.clock.now / 250) * 250);
  const [box, { width }] = useSize<HTMLDivElement>();
  const { history, start } = branches.present;
  const guests = useMemo(() => machinesInUse(machines, history, start), [machines, history, start]);
  const labelWidth = Math.min(LABEL_WIDTH_MAX, Math.max(30, ...guests.map(({ name }) => textWidth(name, 11.5))) + 14);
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
  const scale = (width - labelWidth - MARGIN) / (shown.to - shown.from);
  const x = (time: Millis) => labelWidth + (time - shown.from) * scale;
  const timeAt = (clientX: number) =>
    Math.round(shown.from + (clientX - (box.current?.getBoundingClientRect().left ?? 0) - labelWidth) / scale);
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
    const key = entryOf(keys, event.key);
    if (!key || event.ctrlKey || event.altKey) return;
    event.preventDefault();
    key();
  };

  const hasPhases =
    incident !== undefined && incident.phases.length > 0 && incident.to > shown.from && incident.from < shown.to;
  const count = lanes.present.length + (lanes.other?.length ?? 0);
  const free = room - AXIS_HEIGHT - (hasPhases ? PHASES_HEIGHT : 0) - (lanes.other ? HEADING_HEIGHT : 0);
  const laneHeight = Math.floor(Math.min(LANE_HEIGHT.max, Math.max(LANE_HEIGHT.min, free / Math.max(1, count))));
  const inView = (time: Millis) => x(Math.min(shown.to, Math.max(shown.from, time)));
  const height =
    AXIS_HEIGHT +
    lanes.present.length * laneHeight +
    (lanes.other ? HEADING_HEIGHT + lanes.other.length * laneHeight : 0);
  const otherTop = AXIS_HEIGHT + lanes.present.length * laneHeight + HEADING_HEIGHT;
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
        top={top + at * laneHeight}
        height={laneHeight}
        labelWidth={labelWidth}
        x={x}
        shown={shown}
        selected={selected}
      />
    ));
  return (
    <>
      {hasPhases && <Phases incident={incident} width={width} x={inView} seek={(time) => seek('present', time)} />}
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
            {hasPhases &&
              incident.phases.map(({ name, from, to }) => (
                <rect
                  key={name}
                  className={`phase-area phase-${name}`}
                  x={inView(from)}
                  width={Math.max(1, inView(to) - inView(from))}
                  height={AXIS_HEIGHT + lanes.present.length * laneHeight}
                />
              ))}
            {ticksOf(shown.from, shown.to, Math.max(2, (width - labelWidth) / TICK_WIDTH), epoch).map((time) => (
              <g key={time} className="lane-tick" transform={`translate(${x(time)})`}>
                <path d={`M0 ${AXIS_HEIGHT - 4}V${height}`} />
                {x(time) < width - TICK_WIDTH / 3 && <text y={AXIS_HEIGHT - 6}>{clockText(epoch, time).time}</text>}
              </g>
            ))}
            {past?.branch !== 'other' && <OutageBands now={playhead} shown={shown} x={x} y={AXIS_HEIGHT - 2} />}
            <g data-branch="present">{draw(lanes.present, AXIS_HEIGHT)}</g>
            {lanes.other && other && (
              <g data-branch="other" className="lanes-other">
                <rect
                  x={0}
                  y={otherTop - HEADING_HEIGHT}
                  width={width}
                  height={HEADING_HEIGHT + lanes.other.length * laneHeight}
                />
                <text className="lane-heading" x={4} y={otherTop - 5}>
                  {t.other}
                </text>
                {draw(lanes.other, otherTop)}
                <path className="lane-parted" d={`M${Math.max(labelWidth, x(other.start))} ${AXIS_HEIGHT}V${height}`} />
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
    </>
  );
}

const listOf = (names: string): string[] => names.split(' ').filter(Boolean);

/** The nearest mark in the given direction. */
function nearest(marks: readonly Mark[], direction: 1 | -1): Mark | null {
  return marks.toSorted((a, b) => direction * (a.entry.id - b.entry.id))[0] ?? null;
}

/** Once there is a cluster, machines that take no part in it and to which nothing happens get no lane. */
function machinesInUse(machines: PublicView['machines'], history: readonly HistoryEntry[], start: Millis) {
  const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
  if (!guests.some(({ site }) => site)) return guests;
  const busy = new Set(
    history.flatMap(({ machine, kind, time }) =>
      time >= start && /^(command|power|fault)\./.test(kind) ? machine : [],
    ),
  );
  return guests.filter(({ name, site, roles, state }) => site || roles || state === 'member' || busy.has(name));
}
