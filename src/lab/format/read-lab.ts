import * as z from 'zod/mini';
import { memoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { nearest } from '../../text/nearest';
import { asTranslated } from '../../text/translated';
import { STEPS } from '../steps/messages';
import { assembleLab, SOLUTION, scriptsOf } from './assemble-lab';
import { CHALLENGE_TEXTS } from './challenge';
import { isSource, type LabFiles, labPrint, sizeOf, tally } from './files';
import { LAB_FORMAT } from './highest-format';
import { isTranslatedField, textFor } from './languages';
import { LIMITS } from './limits';
import { FIELDS, FILES } from './mistakes';
import type { Lab } from './model';
import { LabError, type Problem, problemIn } from './problem';
import { boundaryProblems } from './reading/boundary-checks';
import { ALL_TEXTS, doubtsOf, TEXTS } from './reading/doubts';
import { inTodaysForm } from './reading/old-defaults';
import { shaped } from './reading/shape';
import { Source } from './reading/source';
import { stepProblems } from './reading/steps';
import { topologyProblems } from './reading/topology';
import { type LabFile, variablesSchema } from './schema';
import { sittingOf } from './sitting-key';
import { filled, type Values, valuesOf } from './variables';

export type { Lab, LabFiles };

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

/** The title decides, so that a forgotten translation is still noticed in a lab that has both languages. */
const hasOneLanguage = (source: Source) => typeof source.valueAt(['title']) === 'string';

/** The other errors in a newer lab would only mislead. */
function refuseNewerFormat(source: Source): void {
  for (const field of ['format', 'grading']) {
    const stated = source.valueAt([field]);
    if (typeof stated === 'number' && stated > LAB_FORMAT)
      throw new LabError([source.problem([field], FIELDS.newerFormat(stated))]);
  }
}

function shapedFile(source: Source, values: Values): LabFile {
  refuseNewerFormat(source);
  if (source.valueAt(['steps']) !== undefined) throw new LabError([source.problem(['steps'], STEPS.notAlone())]);

  const isInOneLanguage = hasOneLanguage(source);
  const fields = source.mapTexts((text, path) =>
    isInOneLanguage && isTranslatedField(path) ? asTranslated(filled(text, values)) : filled(text, values),
  );
  return inTodaysForm(shaped(fields, source));
}

/** The checked `lab.yaml` in today's form, with `values` in place of its variables. */
export const labFileOf = (files: LabFiles, values: Values = new Map()): LabFile =>
  shapedFile(new Source(files['lab.yaml'] ?? ''), values);

/** A class server keeps the time, which the instructor may extend, and gives no hints. */
const inSitting = (file: LabFile): LabFile => ({
  ...file,
  minutes: undefined,
  locked: [...new Set([...(file.locked ?? []), 'hints' as const])],
});

/** Grading one result reads its lab several times. */
const sourceOf = memoize((text: string) => new Source(text), 4);

function assemble(name: string | null, files: LabFiles, seed: number, problems: Problem[]): Lab {
  const source = sourceOf(files['lab.yaml'] ?? '');
  const isInOneLanguage = hasOneLanguage(source);
  if (!isInOneLanguage || textFor(files, 'en') === '')
    problems.unshift(...TEXTS.flatMap((path) => (files[path]?.trim() ? [] : absent(path, files))));
  if (!isInOneLanguage && textFor(files, 'en', 'challenge.') !== '')
    problems.push(...CHALLENGE_TEXTS.flatMap((path) => (files[path]?.trim() ? [] : absent(path, files))));
  // Errors in the variables are reported below, with the rest of the file.
  const variables = z.safeParse(variablesSchema, source.valueAt(['variables'])).data ?? {};
  const values = valuesOf(variables, seed);
  const scripts = scriptsOf(files, values, problems);
  const file = shapedFile(source, values);
  if (name !== null && !name.includes('@') && name !== file.id)
    problems.push(source.problem(['id'], FIELDS.folder(file.id, name)));
  problems.push(...topologyProblems(file, source), ...boundaryProblems(file, source));
  const student = { seed, readFor: (other: number) => readLab(name, files, other) };
  const rules = sittingOf(name) ? inSitting(file) : file;
  const lab = assembleLab({ name, file: rules, files, source, variables, values, scripts, student }, problems);
  problems.push(...stepProblems(lab));
  return lab;
}
