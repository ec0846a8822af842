import { addScores, INFINITY } from '../../../../pacemaker/scheduler/model/score';
import type { LostScore, RankingView, ScoreView, TermView } from '../../../../views/placement/placement-view';
import { fullScoreOf } from '../../../../views/placement/score-scale';
import type { PlacementMessages } from './messages';

/** From the line upwards. Stickiness comes last, since it moves with the resource. */
const STACKING: readonly TermView['kind'][] = ['preference', 'attribute', 'agent', 'other', 'resource', 'stickiness'];

/** Lengths are shares of the room that the longest bar may take. */
export interface Segment extends TermView {
  readonly length: number;
}

export interface ScoreBar extends ScoreView {
  /** The positive terms. */
  readonly segments: readonly Segment[];
  /** The negative terms together, named after the lowest. */
  readonly deduction?: TermView;
  /** How much of the segments' end the deduction cancels. */
  readonly cancelled: number;
  readonly lost?: LostScore & { readonly length: number };
}

export function scoreText(score: number): string {
  const size = Math.abs(score) >= INFINITY ? '∞' : Math.abs(score);
  return score < 0 ? `−${size}` : `${size}`;
}

export const termName = ({ kind, name }: TermView, t: PlacementMessages): string => name ?? t.term[kind];

/** A bar in words, for a screen reader and a tooltip. */
export function barText(resource: string, { machine, total, terms }: ScoreView, t: PlacementMessages): string {
  const summands = terms.map((term) => `${termName(term, t)} ${scoreText(term.value)}`);

  return [t.score(resource, machine, scoreText(total)), summands.join(', ')].join(' ').trim();
}

const totalOf = (terms: readonly TermView[]) => terms.reduce((total, { value }) => addScores(total, value), 0);

const gainsOf = ({ terms }: ScoreView) =>
  terms.filter(({ value }) => value > 0).sort((a, b) => STACKING.indexOf(a.kind) - STACKING.indexOf(b.kind));

function deductionOf({ terms }: ScoreView): TermView | undefined {
  const losses = terms.filter(({ value }) => value < 0).sort((a, b) => a.value - b.value);

  return losses[0] && { ...losses[0], value: totalOf(losses) };
}

export function scoreBarsOf(ranking: RankingView): ScoreBar[] {
  const { scores, lost } = ranking;
  const full = ranking.fullScore ?? fullScoreOf(ranking);
  const lengthOf = (score: number) => Math.min(1, Math.max(0, score) / full);

  return scores.map((score) => {
    const gains = gainsOf(score);
    const endOf = (count: number) => lengthOf(totalOf(gains.slice(0, count)));
    const hasLost = lost?.machine === score.machine && lost.total !== score.total;

    return {
      ...score,
      segments: gains.map((term, at) => ({ ...term, length: endOf(at + 1) - endOf(at) })),
      deduction: deductionOf(score),
      cancelled: Math.max(0, endOf(gains.length) - lengthOf(score.total)),
      lost: hasLost ? { ...lost, length: lengthOf(lost.total) - lengthOf(score.total) } : undefined,
    };
  });
}

/** Where the deduction covers a bar that lies on its side. */
export function cancelledPart({ segments, cancelled }: ScoreBar): { left: string; width: string } {
  const end = segments.reduce((total, { length }) => total + length, 0);

  return { left: `${100 * (end - cancelled)}%`, width: `${100 * cancelled}%` };
}

/** In pixels. */
const NAME_HEIGHT = 17;

/** How far each name is raised above the middle of its segment, to keep clear of the line and of the name below it. */
export function nameLifts(heights: readonly number[]): number[] {
  let base = 0;
  let lowest = NAME_HEIGHT / 2;

  return heights.map((height) => {
    const middle = base + height / 2;
    const place = Math.max(middle, lowest);
    base += height;
    lowest = place + NAME_HEIGHT;
    return place - middle;
  });
}
