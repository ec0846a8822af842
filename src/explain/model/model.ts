/** Work that is known to be right, to compare the student's with: the nearest solution, or else the lab's guide. */

import { weakMemoize } from '../../kernel/memoize';
import type { Goal } from '../../lab/format/model';
import { isSamePlace } from '../edits/likeness';
import { isAnswer, isWait, type Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import { type Alignment, align, withNames } from './alignment';
import { guideLines } from './guide';
import { playedSteps } from './played-steps';
import { withoutRetried } from './retries';
import { isDemanded, namesByRole } from './roles';
import { modelSolutions } from './solutions';

export interface Model {
  /** The student's lines that still count. Answers are left out here and in the steps, so that none is given away. */
  readonly attempts: readonly PlayedLine[];
  readonly alignments: readonly Alignment[];
  readonly nearest: Alignment;
  /** The nearest one's steps, played as far as the question needs. Null if there are none, or they can't be played. */
  readonly replay: Replay | null;
  /** The student's names by the lab's, for things that anybody may name as they like. */
  readonly freeNames: ReadonlyMap<string, string>;
  /** Whether a solution or the guide has a line as it is, for that machine. */
  readonly vouchesFor: (line: Line) => boolean;
}

const FITS = { exact: 1, close: 0.7, loose: 0.2 } as const;
/** Waits only break ties: they say little about the student's way, and another way's steps can hide a mistake. */
const WAIT_WEIGHT = 0.1;

const fitOf = ({ matches, missing }: Alignment) =>
  matches.reduce((sum, { fit, step }) => sum + FITS[fit] * (isWait(step) ? WAIT_WEIGHT : 1), -missing.length / 100);

export async function modelFor(work: Replay, goal?: Goal): Promise<Model> {
  const { lab, start } = work;
  const attempts = withoutRetried(work).filter(({ line }) => !isAnswer(line));
  const guide = guideLines(lab, start);
  const solutions = modelSolutions(lab, start);
  const ways = (solutions.length > 0 ? solutions : [guide]).map((lines) => lines.filter((line) => !isAnswer(line)));

  const groups = ways.flat().flatMap(({ command }) => /--group[ =](\S+)/.exec(command)?.[1] ?? []);
  // A plain word may be in a goal's text by chance.
  const fixed = groups.filter((name) => /[_-]/.test(name) && isDemanded(lab, name));

  const compared = async (solutions: readonly Line[][], similar?: Replay | null) => {
    const alignments = solutions.map((lines) => align(attempts, lines, fixed));
    const nearest = alignments.reduce((one, other) => (fitOf(other) > fitOf(one) ? other : one));
    return {
      alignments,
      nearest,
      replay: await playedSteps(work, nearest, goal, similar),
    };
  };

  const asWritten = await compared(ways);
  const names = asWritten.replay ? namesByRole(attempts, asWritten.replay) : new Map<string, string>();
  const bound = (lines: readonly Line[]) => lines.map((line) => withNames(line, names));
  const { alignments, nearest, replay } =
    names.size > 0 ? await compared(ways.map(bound), asWritten.replay) : asWritten;

  const right = bound([...guide, ...ways.flat()]);
  return {
    attempts,
    alignments,
    nearest,
    replay,
    freeNames: names,
    vouchesFor: weakMemoize((line: Line) =>
      right.some((step) => isSamePlace(line, step) && nearest.likeness.of(line, step) === 1),
    ),
  };
}
