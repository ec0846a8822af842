import { ANSWER_KEY } from '../../drills/lab-files';
import { withoutLabels } from '../../drills/released/without-labels';
import { recover } from '../../kernel/expected-errors';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { hasSameStart, startPrint, withStartOf } from '../../lab/format/revision';
import { type Run, runOf } from '../class/run';
import type { Moment, Start } from '../replay/input-log';
import { stageWithLab } from '../replay/lab-stage';
import { recordOutcome, shortfall } from '../replay/outcome';
import type { Stage } from '../replay/stage';
import { asBegun } from './first-format';
import { releasedLabOf, startsOf } from './legacy';

/** The same input means something else on other machines, so work is replayed on the start that it began in. */

/** The lab whose start has the hash `setup`. Throws LabError. */
export function findStart(setup: string | undefined, labs: readonly LabFiles[]): LabFiles | undefined {
  if (setup === undefined) return undefined;
  const isIt = (files: LabFiles) => startPrint(files) === setup;
  return labs.find(isIt) ?? labs.flatMap(startsOf).find(isIt);
}

/** The lab `files` on another lab's start. It keeps its own if its goals need a variable that the other lacks. */
export function onStart(files: LabFiles, start = files): LabFiles {
  if (hasSameStart(files, start)) return files;
  return recover(LabError, files, () => readLab(null, withStartOf(files, start)).files);
}

/** Like `onStart`, but the lab also keeps its own start if the other would meet a goal without any work. Throws LabError. */
export async function onFairStart(stage: Stage, start: Start, files: LabFiles, other?: LabFiles): Promise<LabFiles> {
  const moved = onStart(files, other);
  if (moved === files) return files;

  const verdictsAtStart = async (lab: LabFiles) => {
    const own = await stageWithLab(stage, start.lab ?? '', lab);
    return own.onlyLab.grade(await own.start(start));
  };
  const free = shortfall(recordOutcome(await verdictsAtStart(moved)), await verdictsAtStart(files));
  return free.length > 0 ? files : moved;
}

/** The lab that gives a run its start in this browser, if that is not the run's lab as it is now. Throws LabError. */
export async function ownStartOf({ labs }: Stage, run: Run): Promise<LabFiles | undefined> {
  const { lab, setup } = run.start;
  if (setup === undefined) {
    const released = await releasedLabOf(run);
    return released && asBegun(released, run);
  }

  const summary = labs.labs.find(({ id }) => id === lab);
  if (!summary || !labs.files) return undefined;

  const files = await labs.files(summary.id);
  const version = [summary, ...labs.labs].find(({ origin }) => origin?.setup === setup);
  const forms = ANSWER_KEY in files ? [files, withoutLabels(files)] : [asBegun(files, run)];
  const start = version ? asBegun(await labs.files(version.id), run) : findStart(setup, forms);
  return version === summary && start && hasSameStart(start, files) ? undefined : onStart(files, start);
}

/** A stage that starts a run where it began, and judges it by the current goals. */
export function stageWithOwnStart(stage: Stage, moment: Moment): Stage {
  return {
    ...stage,
    async start(start) {
      const run = runOf(moment);
      const files = run && (await ownStartOf(stage, run));
      return (files && start.lab !== null ? await stageWithLab(stage, start.lab, files) : stage).start(start);
    },
  };
}
