import { RELEASE } from '../../kernel/release';
import { runFormatOf } from '../../kernel/tool-set';
import { type LabFiles, labPrint } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { type Result, sealed } from '../class/result';
import { type Author, cleanName } from '../class/work-results';
import { finished, type SittingInput, sittingPaper, sittingRun, sittingStart } from './run';

interface EndedSitting extends SittingInput {
  /** By the server's clock, in ms since 1970. */
  readonly endedAt: number;
}

/**
 * A sitting of the lab `files` as a result. It claims no verdicts, so it earns whatever its replay does. One with a damaged
 * journal has no run, and is refused. Throws LabError.
 */
export async function sittingResult(sitting: EndedSitting, files: LabFiles, { name, sender }: Author): Promise<Result> {
  const paper = await sittingPaper(sitting, files);
  const { id, locked } = readLab(null, paper);
  const start = sittingStart(sitting, paper);
  const run = sittingRun(sitting.entries, start);

  return sealed({
    quorate: 'result',
    format: runFormatOf(run?.start ?? {}),
    release: run?.legs.at(-1)?.release ?? RELEASE,
    name: cleanName(name),
    date: new Date(sitting.endedAt).toISOString(),
    lab: id,
    labPrint: labPrint(paper),
    revision: start.revision,
    attempt: sitting.id,
    locked: [...locked],
    sender,
    verdicts: {},
    worldPrint: '',
    run: run && finished(run),
  });
}
