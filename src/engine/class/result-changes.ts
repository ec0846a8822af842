import type { ChangeReport } from '../../explain/changes/report';
import { reportChanges } from '../../explain/changes/report-changes';
import type { LabFiles } from '../../lab/format/files';
import { MistakeError } from '../../text/mistake';
import type { Stage } from '../replay/stage';
import { workOfResult } from './explain-result';

/** The other changes in a result; null if its commands do too much work. Throws RefusalError. */
export async function changesOfResult(stage: Stage, files: LabFiles, text: string): Promise<ChangeReport | null> {
  const { lab, work, present } = await workOfResult(stage, files, text);

  try {
    return await reportChanges(lab, work, { present });
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}
