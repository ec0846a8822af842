import type { LabFiles } from './files';
import { readLab } from './read-lab';
import { hasSameStart } from './revision';

/**
 * Up to 0.13.0, a student edition repeated each line of `before.sh` that has a prompt such as `node1-3#`, once for each machine.
 * So students worked in revisions that their instructor never had. This gives those revisions. Throws LabError.
 */
export function repeatedStarts(files: LabFiles): LabFiles[] {
  // Editions were made of editions: by the author, by the course that handed the lab out, and by the student's page.
  const once = withRepeatedLines(files);
  const twice = withRepeatedLines(once);
  return [once, twice, withRepeatedLines(twice)];
}

function withRepeatedLines(files: LabFiles): LabFiles {
  const { before } = readLab(null, files);
  if (!before) return files;

  const lines = (files['before.sh'] ?? '').split('\n');
  const repeated = before.steps.flatMap(({ line, command }) =>
    lines.slice(line - 1, line - 1 + command.split('\n').length),
  );
  return { ...files, 'before.sh': repeated.join('\n') };
}

const repeats = (copy: LabFiles, files: LabFiles) => repeatedStarts(files).some((lab) => hasSameStart(copy, lab));

/**
 * Whether work that began in the lab `before` can go on in the lab `files`. Either may have the repeated lines, because an old
 * link still opens after the corrected one. Throws LabError.
 */
export function continuesStart(before: LabFiles, files: LabFiles): boolean {
  return hasSameStart(before, files) || repeats(before, files) || repeats(files, before);
}
