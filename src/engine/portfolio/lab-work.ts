import { canonical } from '../../lab/format/revision';
import type { World } from '../../world/world';
import { entriesOf, inputOf, type Run, runOf } from '../class/run';
import type { Engine } from '../engine';
import { examineeOf } from '../persistence/marks';
import type { LabState } from '../persistence/world-store';
import { fingerprint } from '../replay/fingerprint';
import { type InputAction, isCopy, isUntouched } from '../replay/input-log';
import type { Checkpoint } from '../timeline/checkpoints';

export interface LabWork extends LabState {
  /** The open lab's world with its terminals, which is the one that the student's verdicts are about. */
  readonly running?: World;
}

/** The state of a lab or cluster, whether or not it is open. */
export async function stateOf(engine: Engine, id: string): Promise<LabWork | null> {
  const { persistence } = engine;
  const { world: running, closedWorld: world, moment } = await persistence.snapshot();
  if ((world.lab?.id ?? persistence.clusters.open?.id) !== id) return persistence.progress.find(id);
  return {
    world,
    running,
    moment,
    undo: persistence.checkpoints.all,
    redo: persistence.checkpoints.undone,
    exam: persistence.exam,
    learner: persistence.learner,
  };
}

export const isOwn = ({ learner }: { learner?: number }, own: number | undefined): boolean =>
  own === undefined || (learner ?? own) === own;

export const hasWork = ({ moment }: Pick<LabState, 'moment'>): boolean =>
  !moment || !isUntouched(moment.branch, moment.entries);

/** Whether grades for this work would help in a running exam: its learner's own or, since a copy may be anybody's, any. */
export function isExamUnderWay(engine: Engine, lab: string, { world, moment, learner }: LabState): boolean {
  const { progress } = engine.persistence;
  if (!moment || isCopy(moment.branch)) return progress.hasExamAt(lab, Date.now());

  return (progress.examEnd(lab, examineeOf(learner, world)) ?? 0) > Date.now();
}

/** The labels of undo steps that replaced a whole attempt. */
const REPLACEMENTS = ['reset', 'import', 'backup', 'other tab', 'shared run'];

/** The ends of the attempts before the present one, as far as undo reaches. */
export const earlierAttempts = ({ undo }: LabState): Checkpoint[] =>
  undo.filter((step) => REPLACEMENTS.includes(step.label) && hasWork(step));

const WORK: readonly InputAction['kind'][] = ['fault', 'answer', 'upload', 'visit', 'finish'];

/** Merely opening a lab adds to its log, but not to this. */
export const stepsOf = ({ legs }: Run): string[] =>
  legs
    .flatMap(entriesOf)
    .filter(({ deed }) => (deed.kind === 'keys' ? /[\r\n]/.test(deed.data) : WORK.includes(deed.kind)))
    .map(({ time, deed }) => canonical([time, deed]));

interface CompareOptions {
  /** The copies are in different revisions of the lab, so a replay may have shifted their steps. */
  readonly isShifted?: boolean;
}

/** All steps of a lab have one seed, so only this tells apart the machines that a part began on. */
const carriedPrintOf = ({ start }: Run) => start.earlier?.at(-1)?.worldPrint;

/** Whether `later` has all the work of `earlier`. */
export function continues(later: Run | null, earlier: Run | null, { isShifted }: CompareOptions = {}): boolean {
  if (!later || later.start.seed !== earlier?.start.seed) return false;
  if (carriedPrintOf(later) !== carriedPrintOf(earlier)) return false;
  if (isShifted) return inputOf(later).startsWith(inputOf(earlier));

  const steps = stepsOf(later);
  return stepsOf(earlier).every((step, at) => step === steps[at]);
}

/** How another copy of a lab's work relates to the one `here`. */
export function compare(
  here: LabState | null,
  { run }: { run: Run | null },
  options: CompareOptions = {},
): 'known' | 'newer' | 'conflict' {
  if (!here) return 'newer';
  const runs = [here, ...earlierAttempts(here)].map(({ moment }) => (moment ? runOf(moment) : null));
  if (runs.some((own) => continues(own, run, options))) return 'known';
  return !hasWork(here) || continues(run, runs[0] ?? null, options) ? 'newer' : 'conflict';
}

/** Changes with any further work. */
export function workPrint({ moment }: Pick<LabState, 'moment'>): string {
  const run = moment && runOf(moment);
  return fingerprint(run ? `${run.start.seed} ${stepsOf(run)}` : '');
}
