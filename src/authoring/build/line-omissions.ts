/** The solution without one line of a file or a session. Lines that the file had already aren't the student's work. */
import { diffArrays } from 'diff';
import { entryOf } from '../../kernel/records';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { changedFiles } from '../changed-files';
import type { ExerciseStep } from '../explicit/model';
import { hereDocumentOf, innerLines, opensSession, withoutLine } from '../proposals/inner-lines';

export interface LineOmission {
  /** The index of the exercise's step. */
  readonly index: number;
  /** The line's place in that step, counted from 0 through its text and then its input. */
  readonly place: number;
  readonly script: readonly ScriptStep[];
  /** The first step of the script that differs from the solution. */
  readonly at: number;
}

const APPENDS = />>|\btee +(-a|--append)\b/;

/** `offset` is the place of the first among the step's lines. The answers to a program's questions aren't settings. */
function bodyOf({ text, input, reading }: ExerciseStep): { lines: readonly string[]; offset: number } {
  const own = text.split('\n');
  if (reading.file) return { lines: own, offset: 0 };
  if (input.length > 0) return { lines: opensSession(text) ? input : [], offset: own.length };

  const isBody = opensSession(text) || /\b(cat|tee) /.test(own[0] ?? '');
  return { lines: isBody ? hereDocumentOf(text) : [], offset: 1 };
}

/** The lines of the file that a command overwrites. */
function overwrittenBy({ machine, command }: ScriptStep, before: World, after: World): string[] {
  const [head = ''] = command.split('\n', 1);
  const written = entryOf(after.machines, machine);
  if (!written || APPENDS.test(head)) return [];

  const words = head.split(/[\s/'"<>;|&]+/);
  const files = changedFiles(entryOf(before.machines, machine), written);
  return files.find(({ path }) => words.includes(path.split('/').at(-1) ?? ''))?.before?.split('\n') ?? [];
}

const directiveOf = (line: string) => /[\w.-]+/.exec(line)?.[0];

/** From the place of each line that is added or changed to the line that it replaces, if there is one. */
function newLines(before: readonly string[], after: readonly string[]): Map<number, string[]> {
  const found = new Map<number, string[]>();
  const parts = diffArrays([...before], [...after], { comparator: (one, other) => one.trim() === other.trim() });
  let place = 0;

  for (const [at, { value, added, removed }] of parts.entries()) {
    if (removed) continue;

    const previous = parts[at - 1];
    const replaced = previous?.removed ? [...previous.value] : [];
    for (const [offset, line] of (added ? value : []).entries()) {
      const former = replaced.findIndex((each) => directiveOf(each) === directiveOf(line));
      found.set(place + offset, former < 0 ? [] : replaced.splice(former, 1));
    }
    place += value.length;
  }
  return found;
}

/** The `line` of a solution's step is the number of the exercise's step that it comes from. */
export function lineOmissions(
  step: ExerciseStep,
  solution: readonly ScriptStep[],
  before: World,
  after: World,
): LineOmission[] {
  const { index, text, reading } = step;
  const { lines, offset } = bodyOf(step);
  if (lines.length === 0) return [];

  const isSession = !reading.file && opensSession(text);
  const news = solution.map((each) =>
    each.line === index + 1 ? newLines(isSession ? [] : overwrittenBy(each, before, after), lines) : undefined,
  );

  return innerLines(lines, isSession).flatMap((inner) => {
    const places = Array.from({ length: inner.length }, (_, line) => inner.at + line);
    const script = solution.map((each, at) => {
      if (!places.some((place) => news[at]?.has(place))) return each;

      // A student who skips a change leaves the old line. An excerpt doesn't show which one that is.
      const former = inner.length === 1 && reading.write !== 'settings' ? news[at]?.get(inner.at) : [];
      return { ...each, command: withoutLine(each.command, lines, inner, former) };
    });

    const at = script.findIndex(({ command }, place) => command !== solution[place]?.command);
    return at < 0 ? [] : { index, place: offset + inner.at, script, at };
  });
}
