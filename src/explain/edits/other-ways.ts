/** The work is compared with the nearest solution, but a line that differs from it may be right by another. */
import type { Alignment } from '../model/alignment';
import type { Edit } from './edit';

/** Whether an edit changes a line that succeeded, and that some solution has as it is. */
export const changesRightLine = ({ kind, line }: Edit, alignments: readonly Alignment[]): boolean =>
  kind === 'change' &&
  alignments.some(({ matches }) =>
    matches.some(({ own, fit }) => fit === 'exact' && own.line === line && own.status === 0),
  );
