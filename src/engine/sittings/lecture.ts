import { runFormatOf } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { labKey } from '../../lab/format/read-lab';
import { codeOf } from '../class/code';
import { type SittingInput, sittingPaper, sittingRun, sittingStart } from './run';

/**
 * A sitting so far as a lecture's code, for the instructor to open. It is an ordinary lab there, since a sitting would be locked.
 * Null if the journal is damaged. Throws LabError.
 */
export async function sittingLecture(sitting: SittingInput, lab: LabFiles): Promise<string | null> {
  const files = await sittingPaper(sitting, lab);
  const run = sittingRun(sitting.entries, { ...sittingStart(sitting, files), lab: labKey(files) });
  if (!run) return null;

  return codeOf({
    quorate: 'lecture',
    format: runFormatOf(run.start),
    release: run.legs.at(-1)?.release,
    files,
    outcome: { verdicts: {} },
    worldPrint: '',
    run,
  });
}
