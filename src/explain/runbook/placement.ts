import { isSamePlace, Likeness } from '../words/likeness';
import type { GuideBlock, GuideStep } from '../work/guide-steps';
import { isWait, type Line } from '../work/line';

/** Below this likeness, a line is the student's own. */
const ALIKE = 0.6;
/** A student may do on one node what the text does on another. */
const ELSEWHERE = 0.7;

export interface Place {
  /** The index of the step of the lab's text. */
  readonly step: number;
  /** The block of that step that has this line, or one like it. */
  readonly block?: GuideBlock;
  /** The block has exactly this command. */
  readonly isTaught: boolean;
}

interface Match extends Place {
  readonly score: number;
}

function matchIn({ blocks }: GuideStep, step: number, line: Line, likeness: Likeness): Match {
  let best: Match = { step, isTaught: false, score: 0 };

  for (const block of isWait(line) ? [] : blocks)
    for (const taught of block.lines) {
      const alike = likeness.of(line, taught);
      const score = isSamePlace(line, taught) ? alike : alike * ELSEWHERE;
      if (alike >= ALIKE && score > best.score) best = { step, block, isTaught: alike === 1, score };
    }

  return best;
}

/** Divides the lines among the steps, in order, so that as many as possible are in a step that teaches them. */
export function placesOf(lines: readonly Line[], steps: readonly GuideStep[]): Place[] {
  const likeness = new Likeness(steps.flatMap(({ blocks }) => blocks.flatMap((block) => block.lines)));
  const matches = lines.map((line) => steps.map((step, at) => matchIn(step, at, line, likeness)));

  // totals[line][step]: the best sum for this line and all later ones, if this one is in that step.
  const totals: number[][] = [];
  for (const row of matches.toReversed()) {
    const later = totals[0] ?? [];
    totals.unshift(row.map(({ score }, step) => score + Math.max(0, ...later.slice(step))));
  }

  let step = 0;
  return matches.map((row, at) => {
    const reachable = totals[at]?.slice(step) ?? [];
    step += reachable.indexOf(Math.max(...reachable));

    // A line that is typed out of turn stays where it is, but is still the text's.
    const own = row[step] as Match;
    const { block, isTaught } = own.isTaught ? own : (row.findLast((match) => match.isTaught) ?? own);
    return { step, block, isTaught };
  });
}
