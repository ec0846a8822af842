import type { World } from '../../world/world';
import type { Model } from '../model/model';
import { modelSolutions } from '../model/solutions';
import { fileIn } from '../work/files';
import type { Line } from '../work/line';
import type { Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import { Agreements } from './agreements';
import { type Edit, newLinesOf, standalone } from './edit';
import { editsFromSolution, remainingSteps } from './from-solution';
import { editsFromWork } from './from-work';
import { changesRightLine } from './other-ways';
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
  readonly agreements: Agreements;
}

/** Where there is a solution, it is the better guide. */
const UNGUIDED_PENALTY = 1;

/** The edits that are worth a replay. `clues` is what is known of the failure, as text. */
export async function candidatesOf(replay: Replay, model: Model, clues: string): Promise<Candidates> {
  const { lab, start } = replay;
  const { attempts: work, alignments, nearest: best } = model;
  const task = new Task(lab, start, modelSolutions(lab, start).flat());
  const agreements = new Agreements(work, task);

  const solved = await model.replay?.end();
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
    return solved && edit.kind !== 'leave-out' ? { ...edit, score: edit.score - UNGUIDED_PENALTY } : edit;
  });

  const named = new Set(namesIn(clues.toLowerCase()));
  const ranked = [...guided, ...agreements.between(guided), ...unguided]
    .filter((edit) => !changesRightLine(edit, alignments))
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
    agreements,
  };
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
