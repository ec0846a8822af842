/** A lab that states an old `format` was written for other defaults. The reader writes them out, so nothing else asks for the format. */
// With its extension, because the build's configuration imports this file.
import { LAB_FORMAT } from '../highest-format.ts';
import type { LabFile, TrialFile } from '../schema';

const LABELS_SINCE = 6;
const STRICT_SINCE = 8;

type Formats = Pick<LabFile, 'format' | 'grading'>;

/** A lab that states no format has today's defaults. */
const statedFormat = ({ format = 0, grading = 0 }: Formats): number => Math.max(format, grading) || LAB_FORMAT;

/** Whether the machines of a `lab.yaml` enforce SELinux's file labels. */
export const enforcesLabels = (file: Formats & Pick<LabFile, 'enforcesLabels'>): boolean =>
  file.enforcesLabels ?? statedFormat(file) >= LABELS_SINCE;

function withStrictness(trial: TrialFile, strict: boolean): TrialFile {
  return trial.noWorse ? { ...trial, noWorse: { ...trial.noWorse, strict: trial.noWorse.strict ?? strict } } : trial;
}

/** The same lab without `format` and `grading`. The fields whose default they decided are always set. */
export function inTodaysForm<File extends Partial<LabFile>>(file: File): Omit<File, keyof Formats> {
  const { format, grading, ...fields } = file;
  const isStrict = statedFormat(file) >= STRICT_SINCE;

  return {
    ...fields,
    enforcesLabels: enforcesLabels(file),
    ...(file.exam && { exam: file.exam.map((trial) => withStrictness(trial, isStrict)) }),
  };
}
