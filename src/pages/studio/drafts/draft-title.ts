import { commandsOf, passagesOf } from '../../../authoring/build/passages';
import { titleOf } from '../../../authoring/build/title';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { readExplicit } from '../../../authoring/explicit/read';
import { textAt } from '../../../authoring/lab-yaml';
import type { LabFiles } from '../../../lab/format/files';

/** An exercise has no lab.yaml until its goals are proposed. */
export function draftTitle(files: LabFiles, language: string): string | undefined {
  const built = textAt(files['lab.yaml'], 'title', language) || textAt(files['lab.yaml'], 'title');
  if (built) return built;

  const exercise = readExplicit(files[EXERCISE_FILE] ?? '');
  return exercise.title ?? titleOf(passagesOf(exercise, commandsOf(exercise)));
}
