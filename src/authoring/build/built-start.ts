import type { LabFiles } from '../../lab/format/files';
import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { type FindLab, labWorld, type SetupObserver } from '../../lab/worlds/lab-world';
import { inBoth, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { SEED } from '../lab-yaml';
import { IMPORT } from '../messages';
import { setupOnlyLab } from '../partial-lab';
import { stepsOf } from '../script-text';

export interface Built {
  readonly begun: World;
  readonly draft: LabFiles;
  /** The prerequisites that were left out, each with the line that failed and its error. */
  readonly unsupplied: ReadonlyMap<string, Translated>;
}

export const setupFailuresOf = ({ unsupplied }: Built, file: string): Problem[] =>
  [...unsupplied].map(([what, why]) => problemIn(file, IMPORT.unsupplied(what, why)));

/** The index of the first line and the one after the last. A blank line in a here-document ends no paragraph. */
function paragraphAt(script: string, line: number): [start: number, end: number] {
  const lines = script.split('\n');
  const inSteps = new Set(
    stepsOf(script).flatMap((step) => step.command.split('\n').map((_, at) => step.line - 1 + at)),
  );
  const breaks = lines.flatMap((text, at) => (text === '' && !inSteps.has(at) ? at : []));

  return [(breaks.findLast((at) => at < line - 1) ?? -1) + 1, breaks.find((at) => at >= line) ?? lines.length];
}

/** Builds a draft's start. Prerequisites are guesses, so a paragraph of before.sh that fails is left out. Throws LabError. */
export async function builtStart(
  draft: LabFiles,
  find: FindLab,
  seed = SEED,
  observer?: SetupObserver,
): Promise<Built> {
  try {
    return {
      begun: await labWorld(readLab(null, setupOnlyLab(draft)), seed, find, [], observer),
      draft,
      unsupplied: new Map(),
    };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const [problem] = error.problems;
    const script = draft['before.sh'];
    if (problem?.file !== 'before.sh' || !script) throw error;

    const lines = script.split('\n');
    const [start, end] = paragraphAt(script, problem.line);
    // A last paragraph takes the blank line before it along, and any other the one after it.
    const left = lines.toSpliced(end === lines.length ? Math.max(0, start - 1) : start, end - start + 1).join('\n');
    if (left === script) throw error;

    const comment = lines[start] ?? '';
    const failed = lines[problem.line - 1] ?? '';
    const repeated = `${failed.replace(/^\S+ /, '')}: `;
    const why = inBoth((language) => `\`${failed}\`: ${problem.message[language].replace(repeated, '')}`);
    const rest = await builtStart({ ...draft, 'before.sh': left }, find, seed, observer);
    return { ...rest, unsupplied: new Map([[comment.replace(/^# /, ''), why], ...rest.unsupplied]) };
  }
}
