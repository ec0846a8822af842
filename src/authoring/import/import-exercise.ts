import { entryOf } from '../../kernel/records';
import { type Problem, problemIn } from '../../lab/format/problem';
import { readSite } from '../../lab/format/site/read-site';
import { frontMatterOf } from '../explicit/front-matter';
import type { Exercise } from '../guess/reading';
import { yamlText } from '../lab-yaml';
import { IMPORT, type ImportProgress } from '../messages';
import { type Imported, Importer, type ImporterOptions } from './importer';

export interface ImportOptions extends Omit<ImporterOptions, 'topology' | 'isGuide' | 'tools'> {
  /** A description of the machines, instead of the inferred one. */
  readonly site?: Exercise;
  /** Receives the description of the machines before they are built, so that one with a mistake can be corrected. */
  readonly onSite?: (description: string) => void;
  readonly onProgress?: (progress: ImportProgress) => void;
}

/** Makes a lab of any text at once, with its problems at that text's lines. Throws LabError if there is nothing to play. */
export async function importExercise(exercise: Exercise, options: ImportOptions): Promise<Imported> {
  const { site, onSite, onProgress } = options;
  const importer = new Importer({ ...options, topology: site && readSite(site.text, site.file) });

  const onRead = (markdown: string) => {
    const { settings } = frontMatterOf(markdown);
    if (settings.site) onSite?.(site?.text ?? yamlText(settings.site));
  };
  const { markdown } = await importer.play(exercise, { onRead, onProgress });

  const imported = await importer.build(onProgress);
  const { goals } = frontMatterOf(markdown).settings;
  const offered = imported.offers.flatMap(({ key, text, line }) =>
    entryOf(goals, key) ? [] : problemIn(exercise.file, IMPORT.offered(key, text), line),
  );

  const originOf = importer.origins();
  const traced = (problem: Problem) => ({ ...problem, line: originOf(problem.line) });
  return { ...imported, problems: imported.problems.map(traced), notes: [...offered, ...imported.notes].map(traced) };
}
