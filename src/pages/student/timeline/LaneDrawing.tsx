import { textWidth } from '../../../text/width';
import type { Bar } from '../../../views/account/lanes/lane-view';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Bars } from '../lanes/Bars';
import { type BarLabel, labelBars } from '../lanes/bar-labels';
import { laneMessages } from '../lanes/messages';
import { type Axis, type Range, trackOf } from './axis';
import { entryText, markText } from './entry-text';
import type { Lane } from './lane-model';
import { MARK_SHAPES, placeMarks } from './marks';

const BAR_TOP = 3;
const BAR_HEIGHT = 18;
/** The height of the bars above the marks, and of one row of marks. */
export const HEIGHT = { bars: BAR_TOP + BAR_HEIGHT, row: 14 } as const;
const MARGIN = 10;

interface LaneProps {
  readonly lane: Lane;
  readonly labels: readonly BarLabel[];
  readonly top: number;
  readonly height: number;
  readonly axis: Axis;
  /** Earlier events are those of the set-up. */
  readonly began: Millis;
  readonly selected: HistoryEntry | null;
}

/** One machine's states and waits as bars, and below them its events as marks with a word each where there is room. */
export function LaneDrawing({ lane, labels, top, height, axis, began, selected }: LaneProps) {
  const { shown, x, left: labelWidth } = axis;
  const language = useSettings((settings) => settings.language);
  const lines = (ranges: readonly Range[], y: number, name: 'danger' | 'dc') =>
    ranges
      .filter(({ from, to }) => to >= shown.from && from <= shown.to)
      .map(({ from, to }, at) => (
        <path
          // biome-ignore lint/suspicious/noArrayIndexKey: several violations can begin at the same time
          key={at}
          className={`standing-${name}${to <= began ? ' standing-setup' : ''}`}
          d={`M${x(Math.max(from, shown.from))} ${y}H${x(Math.min(to, shown.to))}`}
        />
      ));
  const marks = lane.marks
    .filter(({ entry }) => entry.time >= shown.from && entry.time <= shown.to)
    .map(({ entry, type }) => {
      const word = entry.time < began ? '' : markText(entry, language);
      return { entry, type, word, x: x(entry.time), width: word ? textWidth(word, 12) + 5 : 0 };
    });
  const rows = Math.max(1, Math.floor((height - HEIGHT.bars) / HEIGHT.row));
  const places = placeMarks(marks, rows, labelWidth, x(shown.to) + MARGIN);
  return (
    <g transform={`translate(0 ${top})`}>
      <path className="lane-border" d={`M0 0H${x(shown.to) + MARGIN}`} />
      <Bars bars={lane.bars} labels={labels} track={trackOf(axis)} top={BAR_TOP} height={BAR_HEIGHT} />
      {lines(lane.dangers, HEIGHT.bars + 1, 'danger')}
      {lines(lane.dc, BAR_TOP - 2, 'dc')}
      {marks.map(({ entry, type, word }, at) => {
        const { x: left = 0, row = 0, side = null } = places[at] ?? {};
        return (
          <g
            key={entry.id}
            className={entry.time < began ? 'mark-setup' : `mark-${type}`}
            data-entry={entry.id}
            transform={`translate(${left} ${HEIGHT.bars + (row + 0.55) * HEIGHT.row})`}
          >
            <title>{entryText(entry, language)}</title>
            <circle r={7} className={entry.id === selected?.id ? 'mark-back mark-selected' : 'mark-back'} />
            <path className="mark" d={MARK_SHAPES[type]} />
            {side && (
              <text
                className="mark-word"
                x={side === 'right' ? 8 : -8}
                y={4}
                textAnchor={side === 'right' ? 'start' : 'end'}
              >
                {word}
              </text>
            )}
          </g>
        );
      })}
      <LaneName name={lane.machine} width={labelWidth} />
    </g>
  );
}

/** The services, as their clients saw them. */
export function ServiceDrawing({ bars, top, axis }: { bars: readonly Bar[]; top: number; axis: Axis }) {
  const t = useMessages(laneMessages);
  const track = trackOf(axis);
  const [labels = []] = labelBars([bars], track, t);

  return (
    <g transform={`translate(0 ${top})`}>
      <path className="lane-border" d={`M0 0H${axis.right + MARGIN}`} />
      <Bars bars={bars} labels={labels} track={track} top={BAR_TOP} height={BAR_HEIGHT} />
      <LaneName name={t.service} width={axis.left} />
    </g>
  );
}

function LaneName({ name, width }: { name: string; width: number }) {
  return (
    <svg width={width - 6} height={HEIGHT.bars} aria-hidden="true">
      <text className="lane-label" x={6} y={BAR_TOP + 14}>
        {name}
      </text>
    </svg>
  );
}
