import type { BranchHistories } from '../../../engine/protocol';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { labelBars } from '../lanes/bar-labels';
import { laneMessages } from '../lanes/messages';
import type { DrawnPhase } from './account-range';
import { type Axis, type Range, trackOf } from './axis';
import { HEIGHT, LaneDrawing, ServiceDrawing } from './LaneDrawing';
import { timelineMessages } from './messages';
import type { Branch, BranchLanes } from './use-lanes';

const LANE_HEIGHT = { min: HEIGHT.bars + HEIGHT.row, max: 72 } as const;
const AXIS_HEIGHT = 18;
const HEADING_HEIGHT = 18;
/** Room for one tick label. */
const TICK_WIDTH = 70;
const LABEL_HALF_WIDTH = 26;
const GRIP_HALF_WIDTH = 5;

interface LaneChartProps {
  readonly branches: BranchHistories;
  readonly lanes: BranchLanes;
  readonly axis: Axis;
  readonly width: number;
  /** The height that the chart may fill. */
  readonly room: number;
  readonly phases: readonly DrawnPhase[];
  readonly playhead: Millis;
  readonly selected: HistoryEntry | null;
  readonly selection: Range | null;
}

const serviceHeight = (branch: Branch | null) => (branch?.service.length ? HEIGHT.bars + 2 : 0);

/** The number of machines' lanes, and the height of everything else. */
function extentOf({ present, other }: BranchLanes) {
  return {
    count: present.machines.length + (other?.machines.length ?? 0),
    fixed: AXIS_HEIGHT + serviceHeight(present) + (other ? HEADING_HEIGHT + serviceHeight(other) : 0),
  };
}

export function leastHeightOf(lanes: BranchLanes): number {
  const { count, fixed } = extentOf(lanes);
  return fixed + count * LANE_HEIGHT.min;
}

/** Draws the time axis, a lane per machine for each branch, and the playhead. */
export function LaneChart(props: LaneChartProps) {
  const { branches, lanes, axis, width, room, phases, playhead, selected, selection } = props;
  const { other, began } = branches;
  const t = useMessages(timelineMessages);
  const past = useSession((session) => session.view.past);
  const names = useMessages(laneMessages);
  const { count, fixed } = extentOf(lanes);
  const fitting = (room - fixed) / Math.max(1, count);
  const laneHeight = Math.floor(Math.min(LANE_HEIGHT.max, Math.max(LANE_HEIGHT.min, fitting)));
  const height = fixed + count * laneHeight;
  const otherTop = AXIS_HEIGHT + serviceHeight(lanes.present) + lanes.present.machines.length * laneHeight;
  const area = ({ from, to }: Range) => ({
    x: axis.clampedX(from),
    width: Math.max(1, axis.clampedX(to) - axis.clampedX(from)),
  });
  // The service comes first, since a low panel shows only the first lanes.
  const draw = (branch: Branch, top: number) => {
    const labels = labelBars(
      branch.machines.map(({ bars }) => bars),
      trackOf(axis),
      names,
    );
    return (
      <>
        {branch.service.length > 0 && <ServiceDrawing bars={branch.service} top={top} axis={axis} />}
        {branch.machines.map((lane, at) => (
          <LaneDrawing
            key={lane.machine}
            lane={lane}
            labels={labels[at] ?? []}
            top={top + serviceHeight(branch) + at * laneHeight}
            height={laneHeight}
            axis={axis}
            began={began}
            selected={selected}
          />
        ))}
      </>
    );
  };
  return (
    <svg width={width} height={height} aria-hidden="true">
      {began > axis.shown.from && (
        <rect className="lane-setup" {...area({ from: 0, to: began })} height={otherTop}>
          <title>{t.setup}</title>
        </rect>
      )}
      {phases.map((phase) => (
        <rect key={phase.from} className={`phase-area phase-${phase.name}`} {...area(phase)} height={otherTop} />
      ))}
      <Ticks axis={axis} width={width} height={height} playhead={playhead} />
      <g data-branch="present">
        <rect className="lane-ground" y={AXIS_HEIGHT} width={width} height={otherTop - AXIS_HEIGHT} />
        {draw(lanes.present, AXIS_HEIGHT)}
      </g>
      {lanes.other && other && (
        <g data-branch="other" className="lanes-other">
          <rect y={otherTop} width={width} height={height - otherTop} />
          <text className="lane-heading" x={4} y={otherTop + HEADING_HEIGHT - 5}>
            {t.other}
          </text>
          {draw(lanes.other, otherTop + HEADING_HEIGHT)}
          <path className="lane-parted" d={`M${Math.max(axis.left, axis.x(other.start))} ${AXIS_HEIGHT}V${height}`} />
        </g>
      )}
      {selection && <rect className="lane-selection" {...area(selection)} height={height} />}
      {playhead >= axis.shown.from && playhead <= axis.shown.to && (
        <g className={past ? 'lane-head lane-past' : 'lane-head'} transform={`translate(${axis.x(playhead)})`}>
          <path d={`M0 ${AXIS_HEIGHT - 4}V${height}`} />
          <path className="lane-grip" d={`M-5 ${AXIS_HEIGHT - 10}h10v5l-5 5l-5 -5z`} />
        </g>
      )}
    </svg>
  );
}

function Ticks({
  axis,
  width,
  height,
  playhead,
}: Pick<LaneChartProps, 'axis' | 'width' | 'playhead'> & { height: number }) {
  const epoch = useSession((session) => session.view.clock.epoch);
  const hasRoom = (x: number) =>
    x < width - LABEL_HALF_WIDTH && Math.abs(x - axis.x(playhead)) > LABEL_HALF_WIDTH + GRIP_HALF_WIDTH;

  return axis.ticks(Math.max(2, (axis.right - axis.left) / TICK_WIDTH)).map((time) => (
    <g key={time} className="lane-tick" transform={`translate(${axis.x(time)})`}>
      <path d={`M0 ${AXIS_HEIGHT - 4}V${height}`} />
      {hasRoom(axis.x(time)) && <text y={AXIS_HEIGHT - 6}>{clockText(epoch, time).time}</text>}
    </g>
  ));
}
