import type * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import type { Lab } from '../model';
import { LabError } from '../problem';
import { list } from '../schema-fields';
import { filled } from '../variables';
import { shapedBy } from './shape';
import { Source } from './source';

/** The entries of a lab's optional YAML list, with the student's values filled in. Throws LabError. */
export function entriesOf<Entry extends object>(
  { files, values }: Lab,
  file: string,
  schema: z.ZodMiniType<Entry>,
): (Entry & { readonly line: number })[] {
  const written = entryOf(files, file);
  if (written === undefined) return [];

  try {
    const source = new Source(written);
    const entries = shapedBy(
      list(schema),
      source.mapTexts((each) => filled(each, values)),
      source,
    );
    return entries.map((entry, at) => ({ ...entry, line: source.place([at]).line }));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file })));
  }
}
