import { weakMemoize } from '../../kernel/memoize';
import type { Lab } from '../../lab/format/model';
import type { World } from '../../world/world';
import { isAnswer, isWait, type Line } from '../work/line';
import { Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import { workOfScript } from '../work/script-work';
import { fileIn } from '../work/settings';
import { Agreements } from './agreements';
import { type Alignment, align } from './alignment';
import { type Edit, newLinesOf, standalone } from './edit';
import { editsFromSolution, remainingSteps } from './from-solution';
import { editsFromWork } from './from-work';
import { OtherWays } from './other-ways';
import { Overwrites } from './overwrites';
import { withoutRetried } from './retries';
import { Task } from './task';
import { namesIn, overwrittenBy } from './tokens';

export interface Candidates {
  /** The most likely first. */
  readonly edits: readonly Edit[];
  /** The rest of the solution, if the student hasn't come to its end. */
  readonly remaining: readonly Line[];
  /** The student's lines that did something, and that the solution has in other words or not at all. */
  readonly ownWords: readonly Line[];
  /** Whether a world lacks a file that the solution writes, and that the student has made too. */
  readonly losesWork: (world: World) => boolean;
  readonly otherWays: OtherWays;
  readonly agreements: Agreements;
  readonly overwrites: Overwrites;
}

/** Where there is a solution, it is the better guide. */
const UNGUIDED_PENALTY = 1;

/** The edits that are worth a replay. `clues` is what is known of the failure, as text. Answers are left out, so that none is given away. */
export async function candidatesOf(replay: Replay, clues: string): Promise<Candidates> {
  const { lab, start } = replay;
  const isWanted = (line: Line) => !isAnswer(line);
  const work = withoutRetried(replay.played).filter(({ line }) => isWanted(line));
  const solutions = lab.solutions.map(({ steps }) => workOfScript(start, steps).lines);
  const alignments = (solutions.length > 0 ? solutions : [[]]).map((lines) => align(work, lines.filter(isWanted)));
  const best = alignments.reduce((one, other) => (fitOf(other) > fitOf(one) ? other : one));
  const task = new Task(lab, start, solutions.flat());
  const agreements = new Agreements(work, task);

  const solution = solutions[alignments.indexOf(best)];
  const solved = solution && work.some(({ line }) => saveOf(line.command)) && (await solvedWorld(lab, start, solution));
  const guided = editsFromSolution(work, best, (machine, path) => (solved ? fileIn(solved, machine, path) : undefined));

  const exact = new Set(best.matches.filter(({ fit }) => fit === 'exact').map(({ own }) => own));
  const needed = new Set(best.matches.filter(({ fit }) => fit === 'close').map(({ own }) => own.line));
  const unguided = editsFromWork(
    work.filter((own) => !exact.has(own)),
    {
      work,
      machines: lab.machines,
      names: new Set([...task.texts, ...best.steps.map(({ command }) => command)].flatMap(namesIn)),
      likeness: best.likeness,
      fileBefore: (line, path) => fileIn(replay.before(replay.lines.indexOf(line)), line.machine, path) ?? '',
    },
  ).flatMap((edit) => {
    if (edit.kind === 'leave-out' && needed.has(edit.line as Line)) return [];
    return solution && edit.kind !== 'leave-out' ? { ...edit, score: edit.score - UNGUIDED_PENALTY } : edit;
  });

  const named = new Set(namesIn(clues.toLowerCase()));
  const ranked = [...guided, ...agreements.between(guided), ...unguided]
    .map((edit) => ({ ...edit, score: edit.score + relevanceOf(edit, named) }))
    .sort((one, other) => other.score - one.score);
  const end = await replay.end();
  const losesWork = (world: World) =>
    best.steps.some(({ machine, command }) => {
      const path = overwrittenBy(command);
      const has = (each: World) => path !== undefined && fileIn(each, machine, path) !== undefined;
      return has(end) && !has(world);
    });
  const suspects = work.filter((own) => own.hasEffect && !exact.has(own));
  return {
    edits: distinct(ranked, replay.lines),
    remaining: remainingSteps(work, best).map(standalone),
    ownWords: suspects.map(({ line }) => line),
    losesWork,
    otherWays: new OtherWays(work, alignments, task),
    agreements,
    overwrites: new Overwrites(suspects, best, task),
  };
}

const FITS = { exact: 1, close: 0.7, loose: 0.2 } as const;
/** Waits only break ties: they say little about the student's way, and another way's steps can hide a mistake. */
const WAIT_WEIGHT = 0.1;

const fitOf = ({ matches, missing }: Alignment) =>
  matches.reduce((sum, { fit, step }) => sum + FITS[fit] * (isWait(step) ? WAIT_WEIGHT : 1), -missing.length / 100);

const solvedWorlds = weakMemoize((_start: World) => new Map<string, Promise<World>>());

function solvedWorld(lab: Lab, start: World, lines: readonly Line[]): Promise<World> {
  const key = lines.map(({ command }) => command).join('\n');
  const known = solvedWorlds(start);
  const world = known.get(key) ?? Replay.of(lab, { start, lines }).then((replay) => replay.before(lines.length));
  known.set(key, world);
  return world;
}

/** An edit comes earlier if the failure names its machine, or what its line works on. */
function relevanceOf(edit: Edit, named: ReadonlySet<string>): number {
  const lines = [...newLinesOf(edit), ...(edit.replaced?.keys() ?? [])];
  const namesOf = (text: string) => namesIn(text.toLowerCase()).filter((name) => name.length > 3 && named.has(name));
  const shared = new Set(lines.flatMap(({ command }) => namesOf(saveOf(command)?.path ?? command)));
  const isWordNamed = edit.word && namesOf(`${edit.word.from} ${edit.word.to}`).length > 0;
  return (
    Number(lines.some(({ machine }) => named.has(machine))) / 2 + Math.min(shared.size, 3) / 2 + (isWordNamed ? 1 : 0)
  );
}

function distinct(edits: readonly Edit[], lines: readonly Line[]): Edit[] {
  const seen = new Set<string>();
  const textOf = (line: Line | null) => line && [line.machine, line.via?.command, line.command];
  return edits.filter(({ replaced = [], inserted }) => {
    const key = JSON.stringify([
      [...replaced].map(([line, other]) => [lines.indexOf(line), textOf(other)]),
      inserted && [lines.indexOf(inserted.after as Line), inserted.lines.map(textOf)],
    ]);
    return !seen.has(key) && seen.add(key);
  });
}
