import type { ExamResult } from '../ports';
import type { Checkpoints } from '../timeline/checkpoints';

/** Names the student's latest change or fault. Looking around and answering questions leave it as it is. */
export function workStamp({ all }: Pick<Checkpoints, 'all'>): string {
  const latest = all.findLast(({ label }) => !label.startsWith('lab '));
  return latest ? `${latest.world.sequence}@${latest.world.now}` : '';
}

/** Undoing what was done since a test makes its result current again. */
export const isOutdated = ({ work }: ExamResult, checkpoints: Pick<Checkpoints, 'all'>): boolean =>
  work !== undefined && work !== workStamp(checkpoints);
