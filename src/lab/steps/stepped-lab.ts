/** Reads the `lab.yaml` of a lab with steps. */
import { memoize } from '../../kernel/memoize';
import { asTranslated } from '../../text/translated';
import type { LabFiles } from '../format/files';
import { isTranslatedField } from '../format/languages';
import { FIELDS } from '../format/mistakes';
import { LabError } from '../format/problem';
import { shapedBy } from '../format/reading/shape';
import { Source } from '../format/reading/source';
import { STEPS } from './messages';
import { type Part, partsOf } from './outline';
import { type SteppedFile, steppedSchema } from './schema';

export interface SteppedLab {
  readonly file: SteppedFile;
  readonly source: Source;
  readonly parts: readonly Part[];
}

/** The fields of a `lab.yaml`, with each text in both languages. Its variables stay as they are. */
export function inBothLanguages(source: Source): unknown {
  const isInOneLanguage = typeof source.valueAt(['title']) === 'string';
  return source.mapTexts((text, path) => (isInOneLanguage && isTranslatedField(path) ? asTranslated(text) : text));
}

/** Each of its parts asks for it. */
const read = memoize((text: string): SteppedLab => {
  const source = new Source(text);
  const file = shapedBy(steppedSchema, inBothLanguages(source), source);

  const problems = file.steps.flatMap(({ id, slides, exercise }, at) => {
    if (file.steps.findIndex((other) => other.id === id) < at)
      return source.problem(['steps', at, 'id'], FIELDS.sameId(id));
    return slides || exercise ? [] : source.problem(['steps', at], STEPS.empty());
  });
  if (problems.length > 0) throw new LabError(problems);

  return { file, source, parts: partsOf(file) };
}, 4);

/** Throws LabError. */
export const readSteppedLab = (files: LabFiles): SteppedLab => read(files['lab.yaml'] ?? '');
