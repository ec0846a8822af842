import { isBefore } from '../../kernel/release';
import type { LabFiles } from '../../lab/format/files';
import { Source } from '../../lab/format/reading/source';
import type { LabFile } from '../../lab/format/schema';
import type { Run } from '../class/run';
import { releaseOf } from '../replay/input-log';

/**
 * The lab with the start and the ids that it had when `run` began. Up to 1.4.0, a lab without `format` had format 1, whose
 * machines enforce no labels. Throws LabError.
 */
export function asBegun(files: LabFiles, run: Run | null): LabFiles {
  if (!run || !isBefore(releaseOf(run.legs[0] ?? {}), '2.0.0')) return files;

  const lab = new Source(files['lab.yaml'] ?? '').value as LabFile;
  if (lab.format !== undefined || lab.grading !== undefined) return files;
  return { ...files, 'lab.yaml': JSON.stringify({ ...lab, format: 1 }) };
}
