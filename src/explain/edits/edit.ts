import { groupBy } from '../../kernel/group';
import { parseSource } from '../../shell/bash/syntax';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { type Difference, withDifferences } from './differences';

/** A change to the student's work. */
export interface Edit {
  readonly kind: 'change' | 'leave-out' | 'add' | 'repeat' | 'move' | 'machine';
  /** How likely it is to be the cause, before the failure is looked at. */
  readonly score: number;
  /** The student's line that it is about. An added step has none, unless a line failed in its place. */
  readonly line?: Line;
  /** New lines by the student's. Null leaves one out. */
  readonly replaced?: ReadonlyMap<Line, Line | null>;
  /** Null inserts at the beginning. */
  readonly inserted?: { readonly lines: readonly Line[]; readonly after: Line | null };
  /** Of a move: the line that it now precedes. */
  readonly before?: Line;
  readonly word?: Pick<Difference, 'from' | 'to'>;
  /** The solution does it this way. */
  readonly isFromSolution?: boolean;
  /** This line has `word.to`, and might just as well be changed to `word.from`. */
  readonly disagreesWith?: Line;
}

/** What a line's failure adds to the score of its edits. */
export const FAILURE_SCORE = 3;

const NOTHING = 'true';

/** A line that is left out keeps its place, so that the same time passes. */
export function applyEdit(lines: readonly Line[], { inserted, replaced }: Edit): Line[] {
  const insertedAfter = (line: Line | null) => (inserted?.after === line ? inserted.lines : []);
  const edited = (line: Line): Line => {
    const { machine, source, pause } = line;
    const other = replaced?.get(line);
    if (other !== null) return other ?? line;
    return machine === 'fault' || machine === 'wait'
      ? { machine: 'wait', user: 'root', command: '0.001', source, pause }
      : { machine, user: 'root', command: NOTHING, source, pause };
  };
  return [...insertedAfter(null), ...lines.flatMap((line) => [edited(line), ...insertedAfter(line)])];
}

export const newLinesOf = ({ replaced, inserted }: Edit): Line[] => [
  ...[...(replaced?.values() ?? [])].flatMap((line) => line ?? []),
  ...(inserted?.lines ?? []),
];

/** A line as it is typed by itself, at once and on its own machine. */
export const standalone = ({ machine, user, command, source, setup, keys }: Line): Line => ({
  machine,
  user,
  command,
  source,
  setup,
  keys,
});

export function leaveOut(lines: readonly Line[], score: number): Edit {
  return { kind: 'leave-out', score, line: lines[0], replaced: new Map(lines.map((line) => [line, null])) };
}

/** `after` is the line that it then follows. */
export function move(line: Line, after: Line | null, score: number, before?: Line): Edit {
  const inserted = { lines: [{ ...standalone(line), pause: line.pause }], after };
  return { kind: 'move', score, line, before, replaced: new Map([[line, null]]), inserted };
}

export interface Proposal {
  readonly own: PlayedLine;
  readonly difference: Difference;
  readonly score: number;
}

/** The letters that differ, and the one before them. A wrong name is the same slip alone and as a setting's value. */
function slipOf({ difference: { from, to } }: Proposal): string {
  let [start, end] = [0, 0];
  while (start < from.length && from[start] === to[start]) start++;
  while (start + end < Math.min(from.length, to.length) && from.at(-1 - end) === to.at(-1 - end)) end++;
  return [from, to]
    .map((text) => text.slice(Math.max(start - 1, 0), text.length - end).replace(/^=(?=[a-z])/i, ''))
    .join(' ');
}

/** One edit for each slip, on all lines that have it: a loop repeats a slip, and a wrong name is used again. */
export function changes(proposals: readonly Proposal[]): Edit[] {
  return [...groupBy(proposals, slipOf).values()].flatMap((alike): Edit[] => {
    const replaced = new Map<Line, Line>();
    for (const [{ line }, ofLine] of groupBy(alike, ({ own }) => own)) {
      const differences = new Map(ofLine.map(({ difference }) => [difference.pos, difference]));
      const command = withDifferences(line.command, [...differences.values()]);
      if (parseSource(command).problem === null) replaced.set(line, { ...line, command });
    }
    const first = alike.find(({ own }) => replaced.has(own.line));
    if (!first) return [];
    const scores = alike.map(({ own, score }) => score + (own.status === 0 ? 0 : FAILURE_SCORE));
    const { from, to } = first.difference;
    return [{ kind: 'change', score: Math.max(...scores), line: first.own.line, replaced, word: { from, to } }];
  });
}

export const DIFFERENCE_SCORES: Readonly<Record<Difference['kind'], number>> = {
  typo: 9,
  value: 6.5,
  missing: 6,
  extra: 5,
};
