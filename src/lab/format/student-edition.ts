import type { LabFiles } from './files';
import type { Script } from './model';
import { readLab } from './read-lab';
import { Source } from './reading/source';
import type { LabFile } from './schema';
import { withTasksHidden } from './tasks';

/** Also the copies that editors and authors leave, such as `solution.sh.bak`. */
const GIVES_AWAY = /^(\.?solution[^/]*\.sh[^/]*|(right|wrong)\/.*)$/i;

/**
 * A copy of a lab to hand out: without solutions, near misses, symptoms, locked hints and the author's comments. It has the
 * same revision, so the full lab grades its results. Throws LabError.
 */
export function studentEdition(files: LabFiles): LabFiles {
  const { locked, handouts, before } = readLab(null, files);
  // The proof's exemptions quote the solution.
  const { symptoms, hints, exempt, ...lab } = new Source(files['lab.yaml'] ?? '').value as LabFile;
  // The explicit Markdown of an imported lab has the commands of its tasks.
  const isImported = /^quorate:/m.test(files['exercise.md'] ?? '');
  const givesAway = (path: string) => GIVES_AWAY.test(path) || (isImported && path === 'exercise.md');
  const isKept = (path: string) => !givesAway(path) || handouts.some(({ from }) => from === path);
  return {
    ...Object.fromEntries(Object.entries(files).filter(([path]) => isKept(path))),
    ...Object.fromEntries(
      Object.entries(files).flatMap(([path, text]) =>
        ['ko.md', 'en.md'].includes(path) ? [[path, withTasksHidden(text)]] : [],
      ),
    ),
    'lab.yaml': JSON.stringify({ ...lab, ...(!locked.includes('hints') && { hints }), edition: 'student' }),
    ...(before && { 'before.sh': withoutComments(files['before.sh'] ?? '', before) }),
  };
}

/** A line of a heredoc may look like a comment, and stays. */
function withoutComments(text: string, { steps }: Script): string {
  const lines = text.split('\n');
  // A prompt such as `node1-3#` gives several steps from the same lines.
  const lengths = new Map(steps.map(({ line, command }) => [line, command.split('\n').length]));
  return [...lengths].flatMap(([line, length]) => lines.slice(line - 1, line - 1 + length)).join('\n');
}
