import * as z from 'zod/mini';
import { entryOf } from '../../kernel/records';
import { CHALLENGE_TEXTS, challengeOf } from './challenge';
import { isBinary, isSource, type LabFiles, labPrint, sizeOf, tally } from './files';
import { enforcesLabels } from './labels';
import { asTranslated, isTranslatedField, textFor } from './languages';
import { LIMITS } from './limits';
import { FIELDS, FILES, unknown } from './mistakes';
import type { Lab, Script } from './model';
import { LabError, type Mistake, type Problem, problemIn } from './problem';
import { Compiler } from './reading/compile';
import { ALL_TEXTS, doubtsOf, TEXTS } from './reading/doubts';
import { nearest } from './reading/nearest';
import { shaped } from './reading/shape';
import { Source } from './reading/source';
import { stepProblems } from './reading/steps';
import { topologyProblems } from './reading/topology';
import { type LabFile, variablesSchema } from './schema';
import { expandRanges, parseScript, ScriptError } from './script';
import { filled, type Values, valuesOf } from './variables';

export type { Lab, LabFiles };

const SOLUTION = /^solution[a-z0-9-]*\.sh$/;

/** The key under which an imported lab and its work are stored. Any edit changes it. Throws LabError. */
export const labKey = (files: LabFiles): string => `${readLab(null, files).id}@${labPrint(files)}`;

/** Finds all problems that do not require running the lab. */
export function problemsOf(files: LabFiles): Problem[] {
  try {
    return doubtsOf(readLab(null, files));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return [...error.problems];
  }
}

/**
 * Reads a lab's folder. `name`: the folder's, or a key; null: it goes by its own id. Throws LabError with everything that keeps it
 * from running.
 */
export function readLab(name: string | null, files: LabFiles, seed = 1): Lab {
  checkSizes(files);
  if (files['lab.yaml'] === undefined) throw new LabError([absent('lab.yaml', files)]);
  const problems: Problem[] = [];
  let lab: Lab | undefined;
  try {
    lab = assemble(name, files, seed, problems);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    problems.unshift(...error.problems);
  }
  if (!lab?.isStudentEdition && !Object.keys(files).some((path) => SOLUTION.test(path)))
    problems.push(absent('solution.sh', files));
  if (!lab || problems.length > 0) throw new LabError(problems);
  return lab;
}

function checkSizes(files: LabFiles): void {
  const count = tally();
  for (const [path, content] of Object.entries(files)) {
    count(path, sizeOf(content));
    if (isSource(path) && content.length > LIMITS.text)
      throw new LabError([problemIn(path, FILES.tooLong(LIMITS.text))]);
  }
}

function absent(path: string, files: LabFiles): Problem {
  if (entryOf(files, path) !== undefined) return problemIn(path, FILES.empty());
  const others = Object.keys(files).filter((other) => !ALL_TEXTS.some((text) => text === other));
  const misnamed = others.find((other) => other === `${path}.txt`) ?? nearest(path, others);
  return problemIn(path, misnamed === undefined ? FILES.missing() : FILES.misnamed(misnamed));
}

function assemble(name: string | null, files: LabFiles, seed: number, problems: Problem[]): Lab {
  const source = new Source(files['lab.yaml'] ?? '');
  // The title decides, so that a forgotten translation is still noticed in a lab that has both languages.
  const isInOneLanguage = typeof source.valueAt(['title']) === 'string';
  if (!isInOneLanguage || textFor(files, 'en') === '')
    problems.unshift(...TEXTS.flatMap((path) => (files[path]?.trim() ? [] : absent(path, files))));
  if (!isInOneLanguage && textFor(files, 'en', 'challenge.') !== '')
    problems.push(...CHALLENGE_TEXTS.flatMap((path) => (files[path]?.trim() ? [] : absent(path, files))));
  // Errors in the variables are reported below, with the rest of the file.
  const variables = z.safeParse(variablesSchema, source.valueAt(['variables'])).data ?? {};
  const values = valuesOf(variables, seed);
  const scripts = (pattern: RegExp) => readScripts(files, pattern, values, problems);
  const [[before = null], solutions, nearMisses] = [
    scripts(/^before\.sh$/),
    scripts(SOLUTION),
    scripts(/^wrong\/.*\.sh$/),
  ];
  const file = shaped(
    source.mapTexts((text, path) =>
      isInOneLanguage && isTranslatedField(path) ? asTranslated(filled(text, values)) : filled(text, values),
    ),
    source,
  );
  if (name !== null && !name.includes('@') && name !== file.id)
    problems.push(source.problem(['id'], FIELDS.folder(file.id, name)));
  problems.push(...topologyProblems(file, source));
  // A machine may itself be called web1-2.
  const names = new Set([
    ...file.machines,
    ...(file.topology?.machines.map((machine) => machine.name) ?? []),
    ...[before, ...solutions].flatMap((script) => script?.steps.flatMap(({ command }) => command.split(/[\s=]/)) ?? []),
  ]);
  const withRanges = (script: Script): Script => {
    const steps = expandRanges(script.steps, names);
    const beyond = steps[LIMITS.commands];
    if (beyond) problems.push(problemIn(script.file, FIELDS.most(String(LIMITS.commands)), beyond.line));
    return { ...script, steps };
  };
  const text = { ko: filled(textFor(files, 'ko'), values), en: filled(textFor(files, 'en'), values) };
  const handouts = readHandouts(file, { files, source, values }, problems);
  const compiled = new Compiler(source, problems, () => lab).compile(file);
  let other: { readonly seed: number; readonly lab: Lab } | undefined;
  const lab: Lab = {
    id: name ?? file.id,
    format: file.format ?? 1,
    exercise: file.exercise ?? null,
    title: file.title,
    duration: file.duration,
    difficulty: file.difficulty,
    world: file.world,
    topology: file.topology ?? null,
    after: file.after ?? null,
    machines: file.machines,
    faults: file.faults ?? [],
    minutes: file.minutes ?? null,
    freeWaits: file.freeWaits ?? false,
    enforcesLabels: enforcesLabels(file),
    gradeAfterRestart: file.gradeAfterRestart ?? false,
    passMark: file.passMark,
    topics: file.topics ?? [],
    locked: file.locked ?? [],
    isStudentEdition: file.edition === 'student',
    handouts,
    text,
    challenge: challengeOf(files, text, compiled.goals, values),
    ...compiled,
    before: before && withRanges(before),
    solutions: solutions.map(withRanges),
    nearMisses: nearMisses.map(withRanges),
    exempt: file.exempt ?? [],
    files,
    source,
    variables,
    values,
    variant(wanted) {
      if (wanted === seed || values.size === 0) return this;
      if (other?.seed !== wanted) other = { seed: wanted, lab: { ...readLab(name, files, wanted), id: this.id } };
      return other.lab;
    },
  };
  problems.push(...stepProblems(lab));
  return lab;
}

/** Sorted by name without `.sh`, so that solution.sh comes first. */
function readScripts(files: LabFiles, pattern: RegExp, values: Values, problems: Problem[]): Script[] {
  return Object.keys(files)
    .filter((path) => pattern.test(path))
    .sort((a, b) => (a.slice(0, -3) < b.slice(0, -3) ? -1 : 1))
    .flatMap((file) => {
      try {
        const steps = parseScript(filled(entryOf(files, file) as string, values));
        const beyond = steps[LIMITS.commands];
        if (beyond) throw new ScriptError(beyond.line, FIELDS.most(String(LIMITS.commands)));
        return { file, steps };
      } catch (error) {
        if (!(error instanceof ScriptError)) throw error;
        problems.push(problemIn(file, error.mistake, error.line));
        return [];
      }
    });
}

function readHandouts(
  file: LabFile,
  { files, source, values }: Pick<Lab, 'files' | 'source' | 'values'>,
  problems: Problem[],
): Lab['handouts'] {
  // One file may be handed out many times.
  const count = tally();
  return (file.files ?? []).flatMap((handout, at) => {
    const { from, machine, to, mode } = handout;
    const content = Object.hasOwn(files, from) ? filled(files[from] as string, values) : undefined;
    const note = (mistake: Mistake) => problems.push(source.problem(['files', at, 'from'], mistake));
    if (content === undefined) {
      note(unknown('file', from, Object.keys(files)));
      return [];
    }
    count(from, sizeOf(content));
    if (machine !== undefined && isBinary(content)) note(FILES.notText(from));
    if (machine === undefined && (to ?? mode) !== undefined) note(FILES.nowhere());
    return { ...handout, content };
  });
}
