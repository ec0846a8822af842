import { stringify } from 'yaml';
import type { LabFiles } from '../../src/lab/format/files';
import type { KeptRevision } from '../../src/lab/format/released-revisions';
import { gradingDefinition, labRevision } from '../../src/lab/format/revision';
import { changesBetween } from './changes-between';

const HEADER = `# Written by \`npm run keep-revisions\`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its \`changes\` (src/lab/format/changes.ts).
`;

/** Notes that a release has this lab. It never removes a revision, because results made with it may exist. */
export function withRelease(kept: readonly KeptRevision[], release: string, files: LabFiles): KeptRevision[] {
  const revision = labRevision(files);
  const known = kept.find((entry) => entry.revision === revision);
  const entry = known
    ? { ...known, releases: [...new Set([...known.releases, release])] }
    : { revision, releases: [release], ...gradingDefinition(files) };
  return [...kept.filter((other) => other !== known), entry];
}

/** The inverse of `readHistory`. */
export function historyText(kept: readonly KeptRevision[]): string {
  const entries = kept.map(({ lab, files, ...names }, at) => {
    const next = kept[at + 1];
    if (!next) return { ...names, lab, files };
    return { ...names, changes: changesBetween({ lab: next.lab, files: next.files }, { lab, files }) };
  });
  return HEADER + stringify(entries.reverse(), { lineWidth: 0, aliasDuplicateObjects: false });
}
