import type { LabFiles } from './files';
import { readLab } from './read-lab';
import { hasSameStart } from './revision';

/**
 * Up to 0.13.0, a student edition repeated each line of `before.sh` that has a prompt such as `node1-3#`, once for each machine.
 * So students worked in a revision that their instructor never had. This gives that revision. Throws LabError.
 */
export function withRepeatedStart(files: LabFiles): LabFiles {
  const { before } = readLab(null, files);
  if (!before) return files;

  const lines = (files['before.sh'] ?? '').split('\n');
  const repeated = before.steps.flatMap(({ line, command }) =>
    lines.slice(line - 1, line - 1 + command.split('\n').length),
  );
  return { ...files, 'before.sh': repeated.join('\n') };
}

/** Whether work that began in the lab `before` can go on in the lab `files`. Throws LabError. */
export function continuesStart(before: LabFiles, files: LabFiles): boolean {
  return hasSameStart(before, files) || hasSameStart(before, withRepeatedStart(files));
}
