/** An edited file is recorded with its whole text, in which a reader can't find the edit. */
import { changedFiles } from '../../../authoring/changed-files';
import type { Step } from '../../../authoring/script-text';
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';

const WHOLE_FILE = /^(?:cat >|sudo tee) .*<</;

const linesOnlyIn = (text: string, other: string, sign: string) =>
  text
    .split('\n')
    .filter((line) => line.trim() !== '' && !other.split('\n').includes(line))
    .map((line) => `${sign} ${line.trim()}`);

/** The path with its removed and added lines. Undefined unless the step rewrites a file that was there. */
export function editSummary({ machine, command }: Step, before: World, after: World): string | undefined {
  const written = WHOLE_FILE.exec(command)?.[0];
  const changed = entryOf(after.machines, machine);
  if (written === undefined || !changed) return undefined;

  const file = changedFiles(entryOf(before.machines, machine), changed).find(({ path }) => written.includes(path));
  if (file?.before === undefined || file.after === undefined) return undefined;

  const lines = [...linesOnlyIn(file.before, file.after, '-'), ...linesOnlyIn(file.after, file.before, '+')];
  return [file.path, ...lines].join('\n');
}
