import { labOfStudent } from '../../drills/student-lab';
import { RELEASE } from '../../kernel/release';
import { runFormatOf, toolsField } from '../../kernel/tool-set';
import { type LabFiles, labPrint } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { labRevision, startPrint } from '../../lab/format/revision';
import { sittingKey } from '../../lab/format/sitting-key';
import type { ToolSetName } from '../../world/tool-set';
import { type Result, sealed } from '../class/result';
import { type Author, cleanName } from '../class/work-results';
import { finished, sittingRun } from './run';

interface EndedSitting {
  readonly id: string;
  readonly seed: number;
  /** The course's. */
  readonly tools?: ToolSetName;
  readonly entries: readonly unknown[];
  /** By the server's clock, in ms since 1970. */
  readonly endedAt: number;
}

/**
 * A sitting of the lab `files` as a result. It claims no verdicts, so it earns whatever its replay does. One with a damaged
 * journal has no run, and is refused. Throws LabError.
 */
export async function sittingResult(sitting: EndedSitting, files: LabFiles, { name, sender }: Author): Promise<Result> {
  const { seed } = sitting;
  const paper = await labOfStudent(files, seed);
  const { id, world, locked, tools = sitting.tools } = readLab(null, paper);
  const revision = labRevision(paper);

  const start = {
    lab: sittingKey(id, sitting.id),
    world,
    seed,
    ...toolsField(tools),
    revision,
    setup: startPrint(paper),
  };
  const run = sittingRun(sitting.entries, start);

  return sealed({
    quorate: 'result',
    format: runFormatOf(run?.start ?? {}),
    release: run?.legs.at(-1)?.release ?? RELEASE,
    name: cleanName(name),
    date: new Date(sitting.endedAt).toISOString(),
    lab: id,
    labPrint: labPrint(paper),
    revision,
    attempt: sitting.id,
    locked: [...locked],
    sender,
    verdicts: {},
    worldPrint: '',
    run: run && finished(run),
  });
}
