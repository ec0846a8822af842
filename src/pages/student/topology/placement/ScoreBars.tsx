import type { RankingView, TermView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { type Box, bottomOf, centreOf } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { placementMessages } from './messages';
import { barText, nameLifts, type ScoreBar, scoreBarsOf, scoreText, termName } from './score-bars';

const WIDTH = 38;
/** Under a narrower node, the bar stands at the left, which leaves room for its names. */
const CENTRED_FROM = 130;
/** Above the tallest bar, for its total and a node's sign. */
const HEADROOM = 40;
/** Below the line, for a deduction and the caption. */
const FOOT = 46;
/** A lower segment has its number beside it. */
const NUMBER_HEIGHT = 15;

/** Each node's score as a bar below it: what adds to it stands on the line, and what is deducted hangs from it. */
export function ScoreBars({ ranking }: { ranking: RankingView }) {
  const t = useMessages(placementMessages);
  const { layout } = useDrawing();
  const { floor } = layout;
  const area = { ...floor, height: floor.height - FOOT };
  const room = area.height - HEADROOM;

  const bars = scoreBarsOf(ranking).sort((a, b) => a.machine.localeCompare(b.machine));
  const terms = bars.flatMap(({ segments }) => segments);
  // A colour is named once.
  const named = terms.filter((term) => term === terms.find((each) => termName(each, t) === termName(term, t)));

  // Stickiness is counted only where the resource runs.
  const holder = bars.find(({ isChosen, segments }) => isChosen && segments.some(({ kind }) => kind === 'stickiness'));
  const isTie = holder && bars.some((bar) => bar !== holder && !bar.isRuledOut && bar.total === holder.total);

  return (
    <>
      <p className="score-axis" style={{ ...floor, top: bottomOf(area), height: FOOT }}>
        {isTie ? t.tie(ranking.resource) : (ranking.isPromotion ? t.promotionScores : t.scores)(ranking.resource)}
      </p>
      {bars.map((bar) => {
        const node = unitOf(layout, bar.machine)?.box;
        if (!node) return null;

        const left = node.width >= CENTRED_FROM ? centreOf(node) - WIDTH / 2 : node.left;
        const box = { ...area, left, width: WIDTH };
        return <Bar key={bar.machine} bar={bar} resource={ranking.resource} box={box} room={room} named={named} />;
      })}
    </>
  );
}

interface BarProps {
  readonly bar: ScoreBar;
  readonly resource: string;
  readonly box: Box;
  /** The height of a full bar. */
  readonly room: number;
  /** The segments that have their name beside them. */
  readonly named: readonly TermView[];
}

function Bar({ bar, resource, box, room, named }: BarProps) {
  const t = useMessages(placementMessages);
  const { machine, total, segments, deduction, cancelled, lost, isChosen, isRuledOut } = bar;
  const isSum = segments.length > 1 || deduction !== undefined || lost !== undefined;
  const lifts = nameLifts([...segments, ...(lost ? [lost] : [])].map(({ length }) => length * room));
  // "was 100" is wider than its bar, so it has to stand above the highest name.
  const clearance = lost && Math.max(0, (lifts.at(-1) ?? 0) + (NUMBER_HEIGHT - lost.length * room) / 2);

  return (
    <div
      className={classes('score-bar', isChosen && 'is-chosen', isRuledOut && 'is-ruled-out')}
      role="img"
      aria-label={barText(resource, bar, t)}
      data-machine={machine}
      style={box}
    >
      <div className="score-stack">
        {segments.map((segment, at) => (
          <Block
            // biome-ignore lint/suspicious/noArrayIndexKey: two constraints may give the same term
            key={`${segment.kind} ${at}`}
            kind={segment.kind}
            height={segment.length * room}
            lift={lifts[at]}
            value={isSum ? segment.value : undefined}
            name={named.includes(segment) ? termName(segment, t) : undefined}
          />
        ))}
        {cancelled > 0 && <i className="score-cancelled" style={{ height: cancelled * room }} />}
        {lost && (
          <Block
            kind="lost"
            height={lost.length * room}
            lift={lifts.at(-1)}
            value={lost.stickiness}
            name={t.term.stickiness}
          />
        )}
      </div>
      {(segments.length > 0 || !deduction) && (
        <b style={{ marginBottom: clearance }}>{lost ? t.was(scoreText(lost.total)) : scoreText(total)}</b>
      )}
      {deduction && (
        <span className="score-deduction">
          {scoreText(deduction.value)}
          {deduction.kind !== 'preference' && <small data-term={deduction.kind}>{termName(deduction, t)}</small>}
        </span>
      )}
    </div>
  );
}

interface BlockProps {
  readonly kind: TermView['kind'] | 'lost';
  readonly height: number;
  readonly lift?: number;
  readonly value?: number;
  readonly name?: string;
}

function Block({ kind, height, lift = 0, value, name }: BlockProps) {
  const number = value === undefined ? '' : scoreText(value);
  const isInside = height >= NUMBER_HEIGHT;

  return (
    <span className="score-segment" data-term={kind} style={{ height }}>
      {isInside && <span>{number}</span>}
      <small style={{ marginTop: -lift }}>{[!isInside && number, name].filter(Boolean).join(' ')}</small>
    </span>
  );
}
