/** A draft keeps its lab until its exercise is changed, although this release may build that exercise differently. */
import type { BuiltLab } from '../../../authoring/build/build-lab';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { stampIn, stampOf } from '../../../authoring/explicit/open-questions';
import { readExplicit } from '../../../authoring/explicit/read';
import { fieldsOf } from '../../../authoring/lab-yaml';
import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';
import { goalsOf } from './hand-edits';

/** False for a draft that was closed between a correction and its build. */
export const isBuiltFrom = (text: string, generated: LabFiles): boolean =>
  'lab.yaml' in generated &&
  (generated[EXERCISE_FILE] === text || stampIn(generated['lab.yaml']) === stampOf(readExplicit(text)));

export const isSameLab = (one: LabFiles, other: LabFiles): boolean =>
  Object.keys({ ...one, ...other }).every(
    (name) => entryOf(one, name) === entryOf(other, name) || name === EXERCISE_FILE,
  );

function promisesOf(files: LabFiles): string[] {
  const { promises } = fieldsOf(files['lab.yaml']);
  return Array.isArray(promises) ? promises.map((promise) => JSON.stringify(promise)) : [];
}

/** A build as the notebook shows it for the kept files: without the goals and promises that they lack. */
export function keptLab(built: BuiltLab, files: LabFiles): BuiltLab {
  const [proposed, kept] = [promisesOf(built.files), promisesOf(files)];
  const promises = built.promises.filter((_, at) => kept.includes(proposed[at] ?? ''));
  const ids = new Set([...goalsOf(files).keys(), ...promises.map(({ key }) => key)]);

  return { ...built, files, promises, goalsByStep: built.goalsByStep.map((each) => each.filter((id) => ids.has(id))) };
}
