/** The edits that bring the student's work closer to a solution. */
import { groupBy } from '../../kernel/group';
import { type Alignment, isSavedInstead, type Match } from '../model/alignment';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { saveCommand, saveOf } from '../work/saves';
import { type Difference, differencesOf, withDifferences } from './differences';
import { changes, DIFFERENCE_SCORES, type Edit, FAILURE_SCORE, move, type Proposal, standalone } from './edit';
import { isSamePlace, writeSameFile } from './likeness';
import { isTypo, namesIn, renamed, verbOf, wordsOf } from './tokens';

/** The content that the solution gives a file; undefined if there is no such file. */
export type SolvedFile = (machine: string, path: string) => string | undefined;

const LOOSE_PENALTY = 3;
const DIFFERENCES_MAX = 8;

/** The missing steps that come after everything that the student has done. */
export function remainingSteps(work: readonly PlayedLine[], { steps, missing }: Alignment): Line[] {
  // A step that recurs, such as a reload, doesn't show how far the student is.
  const isLandmark = (step: Line) =>
    !isWait(step) &&
    !steps.some((other) => other !== step && other.command === step.command && isSamePlace(step, other));
  const last = work.length === 0 ? -1 : steps.findLastIndex((step) => !missing.includes(step) && isLandmark(step));
  return steps.slice(last + 1).filter((step) => missing.includes(step));
}

export function editsFromSolution(work: readonly PlayedLine[], alignment: Alignment, solvedFile: SolvedFile): Edit[] {
  return [
    ...corrections(work, alignment, solvedFile),
    ...renamings(work, alignment),
    ...additions(work, alignment),
    ...relocations(work, alignment),
    ...reorderings(work, alignment),
  ].map((edit) => ({ ...edit, isFromSolution: true }));
}

/** The step that a line is compared with. It may be one that another line stands for, as after a second attempt. */
function modelOf(own: PlayedLine, { steps, matches, likeness }: Alignment): Match | undefined {
  const match = matches.find((each) => each.own === own);
  if (match) return match;
  const [step] = steps
    .filter((each) => isSamePlace(own.line, each) && likeness.isClose(own.line, each))
    .sort((one, other) => likeness.of(own.line, other) - likeness.of(own.line, one));
  return step && { own, step, fit: likeness.of(own.line, step) === 1 ? 'exact' : 'loose' };
}

/** Options that only wait or keep quiet, and short host names, differ from a solution in most work, and rarely matter. */
function scoreOf({ kind, from, to }: Difference): number {
  const plain = (text: string) => text.replace(/^(--wait\S*|-[qy]+|--quiet|--force)$|\.example\.com/g, '');
  return DIFFERENCE_SCORES[kind] - (plain(from) === plain(to) ? LOOSE_PENALTY : 0);
}

function corrections(work: readonly PlayedLine[], alignment: Alignment, solvedFile: SolvedFile): Edit[] {
  const proposals: Proposal[] = [];
  const rewrites: { own: PlayedLine; line: Line; score: number }[] = [];
  for (const own of work.filter(({ line }) => isCommand(line))) {
    const { line } = own;
    const path = saveOf(line.command)?.path;
    const content = path && solvedFile(line.machine, path);
    const match = modelOf(own, alignment);
    const model = path && content ? saveCommand({ path, content }) : match?.step.command;
    if (model === undefined || match?.fit === 'exact') continue;

    const penalty = match?.fit === 'loose' ? LOOSE_PENALTY : 0;
    // The words of `echo … >` and `echo … | tee` don't correspond.
    if (match && !path && writeSameFile(line, match.step) && verbOf(line.command) !== verbOf(model)) {
      rewrites.push({ own, line: { ...line, command: model }, score: DIFFERENCE_SCORES.value - penalty });
      continue;
    }
    const differences = differencesOf(line.command, model);
    for (const difference of differences.slice(0, DIFFERENCES_MAX))
      proposals.push({
        own,
        difference,
        score: scoreOf(difference) - penalty - differences.length / 10,
      });
    const keysOf = (command: string) =>
      wordsOf(command)
        .map(({ key }) => key)
        .join(' ');
    const isReordered = !path && keysOf(withDifferences(line.command, differences)) !== keysOf(model);
    if (differences.length > 1 || isReordered)
      rewrites.push({ own, line: { ...line, command: model }, score: 5.5 - penalty });
  }

  // What a loop or a range has typed several times is rewritten together.
  const together = groupBy(rewrites, ({ own: { line } }) => `${line.source.number} ${verbOf(line.command)}`);
  return [
    ...changes(proposals),
    ...[...together.values()].map((alike): Edit => {
      const [{ own, score }] = alike;
      const replaced = new Map(alike.map((each) => [each.own.line, each.line]));
      return { kind: 'change', score: score + (own.status === 0 ? 0 : FAILURE_SCORE), line: own.line, replaced };
    }),
  ];
}

/** The task may prescribe a name. */
function renamings(work: readonly PlayedLine[], { names }: Alignment): Edit[] {
  return [...names].map(([to, from]) => {
    const replaced = new Map<Line, Line>();
    for (const { line } of work) {
      const command = renamed(line.command, from, to);
      if (command !== line.command) replaced.set(line, { ...line, command });
    }
    const [line] = replaced.keys();
    return { kind: 'change', score: isTypo(from, to) ? 8 : 3, line, replaced, word: { from, to } };
  });
}

/** The places for a step: after all that precedes it in the solution, and before the first line that should follow it. */
function placesOf(step: Line, work: readonly PlayedLine[], { steps, matches }: Alignment): (Line | null)[] {
  const positions = (fits: (other: Line) => boolean) => [
    ...matches.filter((match) => match.fit !== 'loose' && fits(match.step)).map(({ own }) => work.indexOf(own)),
    ...steps.filter(fits).flatMap((other) => work.flatMap(({ line }, at) => (isSavedInstead(line, other) ? at : []))),
  ];
  const index = steps.indexOf(step);
  const late = Math.max(-1, ...positions((other) => steps.indexOf(other) < index));
  const early = Math.min(...positions((other) => steps.indexOf(other) > index && isSamePlace(step, other))) - 1;
  return (early < late ? [late, early] : [late]).map((at) => work[at]?.line ?? null);
}

function additions(work: readonly PlayedLine[], alignment: Alignment): Edit[] {
  const remaining = remainingSteps(work, alignment);
  const gaps = alignment.missing.filter((step) => !remaining.includes(step));
  const onAnyMachine = ({ command, machine }: Line) => renamed(command, machine, '');
  const [byCommand, bySource] = [groupBy(gaps, onAnyMachine), groupBy(gaps, ({ source }) => source.number)];
  const isLarger = (group: Line[]) => new Set(group.map(onAnyMachine)).size > 1;

  // A line of the solution is added on all machines that lack it.
  const alike = groupBy([...bySource.values()].filter(isLarger), (group) => group.map(onAnyMachine).join('\n'));
  const wholeLines = [...alike.values()].map((groups) => groups.flat() as [Line, ...Line[]]);

  return [...byCommand.values(), ...wholeLines].flatMap((group) => {
    const [first] = group;
    const sibling = work.find(
      ({ line, status }) => status === 0 && !isSamePlace(line, first) && onAnyMachine(line) === onAnyMachine(first),
    )?.line;
    // A whole line of the solution is missing more often than a part of one.
    const isPart = !isLarger(group) && isLarger(bySource.get(first.source.number) ?? []);
    const score = group.every(isWait) ? 2 : (sibling ? 7 : 6) - (isPart ? 1.5 : 0);
    const [late, ...early] = placesOf(first, work, alignment);
    const places = new Set([placesOf(group.at(-1) as Line, work, alignment)[0], late, ...early]);
    return [...places].map(
      (after = null, rank): Edit => ({
        kind: sibling ? 'repeat' : 'add',
        score: score - rank * 1.5,
        line: sibling,
        inserted: { lines: group.map(standalone), after },
      }),
    );
  });
}

/** A step was typed on the wrong machine. */
function relocations(work: readonly PlayedLine[], { matches, missing, likeness }: Alignment): Edit[] {
  return work
    .filter((own) => isCommand(own.line) && !matches.some((match) => match.own === own))
    .flatMap(({ line, status }): Edit[] => {
      const step = missing.find((each) => !isSamePlace(line, each) && likeness.of(line, each) === 1);
      if (!step) return [];
      const replaced = new Map([[line, { ...line, machine: step.machine, via: undefined }]]);
      return [{ kind: 'machine', score: 7.5 + (status === 0 ? 0 : FAILURE_SCORE), line, replaced }];
    });
}

/** A line is moved before the first related one that the solution has after it. */
function reorderings(work: readonly PlayedLine[], { steps, matches }: Alignment): Edit[] {
  const ordered = matches
    .filter(({ fit, step }) => fit !== 'loose' && !isWait(step))
    .sort((one, other) => work.indexOf(one.own) - work.indexOf(other.own));
  const operands = ({ command }: Line) =>
    namesIn(command.replace(verbOf(command), '')).filter(({ length }) => length > 2);
  return ordered.flatMap(({ own, step }, at) => {
    const early = ordered
      .slice(0, at)
      .filter((other) => steps.indexOf(other.step) > steps.indexOf(step))
      .find(
        (other) =>
          other.own.status !== 0 ||
          isSamePlace(other.own.line, own.line) ||
          operands(other.own.line).some((name) => operands(own.line).includes(name)),
      )?.own;
    if (!early) return [];
    const score = 5 + (early.status === 0 ? 0 : FAILURE_SCORE);
    return move(own.line, work[work.indexOf(early) - 1]?.line ?? null, score, early.line);
  });
}
