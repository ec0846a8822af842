import { RELEASE } from '../../kernel/release';
import { runFormatOf } from '../../kernel/tool-set';
import { labPrint } from '../../lab/format/files';
import { labRevision } from '../../lab/format/revision';
import type { LabMode } from '../../lab/grading/display';
import type { World } from '../../world/world';
import type { KnownVerdicts } from '../persistence/world-store';
import { labIdOf, stageWithLab } from '../replay/lab-stage';
import { recordOutcome } from '../replay/outcome';
import type { Stage } from '../replay/stage';
import { hasOutdatedLatch, releasedLabOf } from '../revisions/legacy';
import { NAME_MAX, type Result, sealed } from './result';
import { type Run, runIdOf } from './run';
import { worldPrintOf } from './world-print';

/** An attempt at a lab, which need not be the open one. */
interface Work {
  readonly world: World;
  /** The same world with its terminals closed. */
  readonly closed: World;
  readonly run: Run | null;
  readonly mode: LabMode;
  readonly gaveUp?: true;
  readonly sittings?: number;
  readonly endsAt?: number;
  readonly graded?: KnownVerdicts;
}

export type Author = Pick<Result, 'name' | 'sender'>;

export const cleanName = (name: string): string => name.trim().normalize('NFC').slice(0, NAME_MAX);

const attemptOf = (run: Run) => `${run.start.revision ?? ''} ${runIdOf(run)}`;

/**
 * Work that began before an update changed its lab was done for two revisions, so it has a result for each. Of equal results,
 * the first is the one to use.
 */
export async function resultsOf(
  { world, closed, run, mode, gaveUp, sittings = 1, endsAt, graded }: Work,
  stage: Stage,
  { name, sender }: Author,
) {
  const current = await stage.lab(world);
  if (!current) throw new Error('no lab is open');
  const currentFiles = (await stage.labs.files?.(current.id)) ?? {};
  const revisions = [{ lab: current, files: currentFiles }];
  const original = run && (await releasedLabOf(run));
  if (original && labRevision(original) !== labRevision(currentFiles)) {
    revisions.push({ lab: (await stageWithLab(stage, current.id, original)).onlyLab, files: original });
    // The world counts such a goal as met for both, and a replay would search for today's version at length.
    if (hasOutdatedLatch(run, original, currentFiles)) revisions.reverse();
  }
  const results = [];
  for (const { lab, files } of revisions) {
    const isKnown = graded?.release === RELEASE && graded.labPrint === labPrint(files);
    const verdicts = isKnown ? graded.verdicts : await lab.grade(world);
    const result = sealed({
      quorate: 'result',
      format: runFormatOf(run?.start ?? {}),
      release: RELEASE,
      name: cleanName(name),
      date: new Date().toISOString(),
      lab: labIdOf(lab.id),
      labPrint: labPrint(files),
      revision: labRevision(files),
      attempt: run && lab.id !== labIdOf(lab.id) ? attemptOf(run) : undefined,
      locked: world.lab?.locked,
      mode: current.display?.(world).hasChallenge ? mode : undefined,
      gaveUp,
      sittings: sittings > 1 ? sittings : undefined,
      endsAt,
      sender,
      ...recordOutcome(verdicts),
      worldPrint: worldPrintOf(closed),
      run,
    });
    results.push({ result, files, lab, verdicts });
  }
  return results;
}
