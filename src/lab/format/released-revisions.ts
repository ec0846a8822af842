import { parse, stringify } from 'yaml';
import type { LabFiles } from './files';
import type { GradingDefinition } from './revision';

/** An entry of `content/lab-revisions/ID.yaml`. `tools/keep-lab-revisions.ts` writes these. */
export interface KeptRevision extends GradingDefinition {
  readonly revision: string;
  /** The releases whose course had this revision. */
  readonly releases: readonly string[];
  /** Results from before 0.2.0 name no revision, only this fingerprint of the whole folder. */
  readonly print?: string;
}

export interface ReleasedRevision extends Omit<KeptRevision, 'lab'> {
  /** A lab that can be started and graded. Its text and solution are placeholders. */
  readonly files: LabFiles;
}

const FOLDER = '../../../content/lab-revisions';

const sources = import.meta.glob<string>('../../../content/lab-revisions/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const PLACEHOLDERS = { 'ko.md': '-', 'en.md': '-', 'solution.sh': 'host# true\n' };

/** Every revision that a course lab has been released with, oldest first. Empty for any other lab. */
export function releasedRevisions(id: string): ReleasedRevision[] {
  const kept: KeptRevision[] = parse(sources[`${FOLDER}/${id}.yaml`] ?? '[]');
  return kept.map(({ lab, files, ...rest }) => ({
    ...rest,
    files: { ...PLACEHOLDERS, ...files, 'lab.yaml': stringify(lab) },
  }));
}
