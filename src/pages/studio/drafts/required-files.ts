import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';

const TEXTS = ['ko.md', 'en.md'];

/** A title that is a text, and not a map of two languages. A pattern is enough, and works while the YAML is half typed. */
const PLAIN_TITLE = /^title:[ \t]+[^\s{#&*]/m;

/** The files that a draft must have. They can't be renamed or deleted. A lab in one language needs only one text. */
export function requiredFiles(files: LabFiles): string[] {
  const written = TEXTS.filter((file) => entryOf(files, file)?.trim());
  if (!PLAIN_TITLE.test(files['lab.yaml'] ?? '') || written.length === 0) return ['lab.yaml', ...TEXTS, 'solution.sh'];
  // Of two texts, either may be deleted.
  return ['lab.yaml', ...(written.length === 1 ? written : []), 'solution.sh'];
}
