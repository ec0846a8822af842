import type { MouseEvent, PointerEvent, RefObject } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import type { BranchName } from '../../../engine/view';
import { textWidth } from '../../../text/width';
import type { Account } from '../../../views/account/account-view';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { useSize } from '../../shared/ui/use-size';
import { laneMessages } from '../lanes/messages';
import { upTo } from './account-range';
import { axisOf, type Range } from './axis';
import { entryText } from './entry-text';
import { LaneChart, leastHeightOf } from './LaneChart';
import { handleLaneKey } from './lane-keys';
import { timelineMessages } from './messages';
import { PHASES_HEIGHT, Phases } from './Phases';
import { BRUSH_HEIGHT, RangeBrush } from './RangeBrush';
import { seekTo } from './seek';
import { useLanes } from './use-lanes';
import { useZoom, type Zoom } from './use-zoom';

const LABEL_WIDTH_MAX = 120;
const MARGIN = 10;

interface LanesProps {
  readonly branches: BranchHistories;
  /** The range in view; null for all. */
  readonly range: Range | null;
  readonly setRange: (range: Range | null) => void;
  /** The account whose phases are labelled. */
  readonly account: Account | undefined;
  /** The height that the lanes may fill. */
  readonly room: number;
  readonly selected: HistoryEntry | null;
  readonly select: (entry: HistoryEntry, branch: BranchName) => void;
  /** The range whose events are listed. */
  readonly selection: Range | null;
  readonly setSelection: (range: Range | null) => void;
  /** Like `setSelection`, for a whole range that was dragged. */
  readonly brush: (range: Range | null) => void;
  readonly zoom: RefObject<Zoom | null>;
}

const branchAt = (target: Element) => target.closest('[data-branch]')?.getAttribute('data-branch') as BranchName | null;

/** The timeline's chart as a control: a slider for the moment shown, which can be zoomed, panned and brushed. */
export function Lanes(props: LanesProps) {
  const { branches, range, setRange, account, room, selected, select, selection, setSelection, zoom } = props;
  const { present, other } = branches;
  const t = useMessages(timelineMessages);
  const { service } = useMessages(laneMessages);
  const language = useSettings((settings) => settings.language);
  const past = useSession((session) => session.view.past);
  const epoch = useSession((session) => session.view.clock.epoch);
  // Rounded, so that the lanes aren't drawn again on every tick of the clock.
  const now = useSession((session) => Math.ceil(session.view.clock.now / 250) * 250);
  const [box, { width }] = useSize<HTMLDivElement>();
  const lanes = useLanes(branches);
  const widest = Math.max(
    textWidth(service, 14),
    ...lanes.present.machines.map(({ machine }) => textWidth(machine, 14)),
  );
  const whole: Range = {
    from: Math.min(present.start, present.history[0]?.time ?? present.start),
    to: Math.max(present.end, other?.end ?? 0, present.start + 1_000),
  };
  const axis = axisOf(range ?? whole, Math.min(LABEL_WIDTH_MAX, widest + 18), width - MARGIN, epoch);
  const playhead = past?.time ?? now;
  // Along the time axis, and where there is nothing to pan, a drag moves the playhead.
  const pans = (target: Element) => range !== null && Boolean(branchAt(target));
  useZoom(box, zoom, { axis, whole, playhead, setRange, pans });

  const seek = (branch: BranchName, time: Millis) => {
    const { start, end } = (branch === 'other' && other) || present;
    void seekTo(branch, branch === 'present' && time >= end ? null : Math.min(Math.max(time, start), end));
  };
  const timeOf = ({ clientX }: { clientX: number }) =>
    axis.timeAt(clientX - (box.current?.getBoundingClientRect().left ?? 0));
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    const [target, element] = [event.target as Element, event.currentTarget];
    // A finger on the lanes may be the first of a pinch.
    const mayPinch = event.pointerType === 'touch' && branchAt(target);
    if (event.button !== 0 || target.closest('[data-entry]') || pans(target) || mayPinch) return;
    const scrub = (at: { clientX: number }) => seek(branchAt(target) ?? 'present', timeOf(at));
    element.setPointerCapture(event.pointerId);
    scrub(event);
    element.onpointermove = scrub;
    element.onpointerup = element.onpointercancel = () => {
      element.onpointermove = null;
    };
  };
  const onClick = (event: MouseEvent) => {
    const target = event.target as Element;
    const branch = branchAt(target);
    if (!branch) return;
    const id = Number(target.closest('[data-entry]')?.getAttribute('data-entry'));
    const entry = branches[branch]?.history.find((each) => each.id === id);
    if (entry) select(entry, branch);
    else seek(branch, timeOf(event));
  };
  const keyContext = { lanes, whole, now, past, selected, selection, select, setSelection, seek };

  // In a low panel the lanes get the room, since their bars tell the same.
  const hasRoomForPhases = room - BRUSH_HEIGHT - PHASES_HEIGHT >= leastHeightOf(lanes);
  const phases = (hasRoomForPhases && account?.phases.map((phase) => upTo(phase, present.end))) || [];
  const headText = `${clockText(epoch, playhead).time}${past ? '' : ` (${t.now})`}`;
  const eventText = selected?.time === playhead ? `, ${selected.machine ?? ''} ${entryText(selected, language)}` : '';
  return (
    <>
      {account && account.phases.length > 0 && (
        <Phases
          account={account}
          isDrawn={hasRoomForPhases}
          now={present.end}
          width={width}
          x={axis.clampedX}
          seek={(time) => seek('present', time)}
        />
      )}
      <div
        className={range ? 'lanes is-zoomed' : 'lanes'}
        ref={box}
        role="slider"
        tabIndex={0}
        aria-label={t.moment}
        title={t.keys}
        aria-valuemin={whole.from}
        aria-valuemax={whole.to}
        aria-valuenow={playhead}
        aria-valuetext={headText + eventText}
        onPointerDown={onPointerDown}
        onClick={onClick}
        onKeyDown={(event) =>
          handleLaneKey(event, { ...keyContext, zoomBy: (by) => zoom.current?.by(by), showAll: () => setRange(null) })
        }
      >
        {width > 0 && (
          <LaneChart
            {...{ branches, lanes, axis, width, phases, playhead, selected, selection }}
            room={room - BRUSH_HEIGHT - (phases.length > 0 ? PHASES_HEIGHT : 0)}
          />
        )}
      </div>
      {width > 0 && <RangeBrush axis={axis} width={width} selection={selection} setSelection={props.brush} />}
    </>
  );
}
