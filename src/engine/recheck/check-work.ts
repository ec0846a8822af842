import { withoutLabels } from '../../drills/released/without-labels';
import type { LabFiles } from '../../lab/format/files';
import { hasSameStart } from '../../lab/format/revision';
import { improves } from '../../lab/grading/grade';
import { scoreOf } from '../../lab/grading/score';
import type { World } from '../../world/world';
import { orRefused } from '../class/refusal';
import { watchdog } from '../class/reproduce-run';
import { compacted, type Run, runOf } from '../class/run';
import { type ReplayedResult, verify } from '../class/verify';
import { resultsOf } from '../class/work-results';
import type { ExamResult } from '../ports';
import { courseLabFiles } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { onStart, ownStartOf } from '../revisions/own-start';
import type { Finding } from './finding';
import type { RecheckOrder } from './order';

/** Replays work in each form in which *Hand in* would try it. The first that earns its goals decides. */
export async function checkWork(order: RecheckOrder, stage: Stage, newLimit = watchdog): Promise<Finding> {
  const { world, closedWorld: closed, moment, versions } = order;
  const run = runOf(moment);
  if (!run) return 'unknown';

  const registry = await stage.labs.registry?.();
  for (const { summary, files } of versions) registry?.list(summary, async () => files);

  const start = await ownStartOf(stage, run);
  // That much is known however long the replay takes.
  const orOtherStart = async (finding: Finding) => ((await hasOtherStart(stage, run, start)) ? 'other-start' : finding);

  for (const { result, files } of await resultsOf({ world, closed, run, mode: 'guided' }, stage, { name: '' }))
    for (const form of [compacted(run), run]) {
      const replayed = await orRefused(() =>
        verify({ ...result, run: form }, onStart(files, start), stage, { watchdog: newLimit() }),
      );
      if (!('refused' in replayed)) {
        const finding = await checkTest(order, replayed);
        return finding === 'verified' ? orOtherStart(finding) : finding;
      }
      if (replayed.refused.reason === 'time') return orOtherStart('unknown');
    }
  return 'unverified';
}

/** Labels alone don't count, since a text that was written for them also works without. */
async function hasOtherStart(stage: Stage, { start: { lab } }: Run, start?: LabFiles): Promise<boolean> {
  const current = start && (await courseLabFiles(stage, lab ?? ''));
  return Boolean(start && current && !hasSameStart(withoutLabels(start), withoutLabels(current)));
}

async function checkTest({ world, test }: RecheckOrder, replayed: ReplayedResult): Promise<Finding> {
  const { lab, verdicts } = replayed;
  const scoreWith = (exam: ExamResult | null) => scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark);
  const shown = scoreWith(test);
  const fallsShort = async (tested: World) => improves(shown, scoreWith(await lab.exam(tested, async () => {})));

  if (!improves(shown, scoreWith(null)) || !(await fallsShort(replayed.world))) return 'verified';
  return (await fallsShort(world)) ? 'fails-test' : 'unverified';
}
