import { entryOf } from '../../kernel/records';
import { sittingOf } from '../../lab/format/sitting-key';
import { lectureCode } from '../class/lecture';
import { printOf, type Result } from '../class/result';
import { runOf } from '../class/run';
import type { Author } from '../class/work-results';
import { seedOf } from '../labs/lab-switching';
import type { ImportedLabs } from '../persistence/imported-labs';
import { slotOf } from '../persistence/lab-progress';
import type { KeptResult } from '../persistence/world-store';
import type { SimulationFactory } from '../ports';
import { stageOf } from '../replay/stage-of';
import { noteHandedIn } from '../steps/handed-in';
import { type SplitRun, splitRun } from '../steps/split-run';
import { partNamed } from '../steps/whereabouts';
import type { Checkpoint } from '../timeline/checkpoints';
import { isExamUnderWay, isOwn, type LabWork, stateOf, stepsOf } from './lab-work';
import { bestOf, gradeAttempts, keepResults, signed } from './results';

/** A lab's work in a few kB. Replaying it gives the world back. */
export interface CapturedRun extends SplitRun {
  readonly mark?: unknown;
}

export interface CapturedResult extends Pick<KeptResult, 'text' | 'rank' | 'attempt'> {
  /** A fingerprint of the work. Work that doesn't change the rank may still count in the test, or in a corrected lab. */
  readonly work?: string;
  readonly isUntested?: boolean;
}

export interface Capture<Run = CapturedRun> {
  readonly run?: Run;
  /** Those that a work file would have now. */
  readonly results?: readonly CapturedResult[];
  /** Also true for an imported lab that has no world to tell by. */
  readonly mayBeDrill?: boolean;
  /** The lab can't be graded until an exam on this computer is over. */
  readonly isWithheld?: boolean;
  /** The lab holds what another learner has left on this computer. */
  readonly isOccupied?: boolean;
}

/** Earlier attempts don't change, and their best result is kept. */
const gradedSteps = new WeakSet<Checkpoint>();

/** A learner's work in one lab, open or not. It runs no test, so it is quick. Open work without an owner gets this one. */
export async function captureLab(
  { engine, store }: ImportedLabs,
  factory: SimulationFactory,
  author: Author,
  lab: string,
): Promise<Capture> {
  if (sittingOf(lab)) return {};

  const { persistence } = engine;
  const { progress } = persistence;
  const stage = stageOf(engine, factory);
  const own = seedOf(author.name);
  if (engine.lab === lab && own !== undefined) persistence.claim(engine.world, own);
  const bestWith = async (graded: readonly KeptResult[]) => {
    const kept = (await keepResults(store, graded)).filter((result) => result.lab === lab && isOwn(result, own));
    return bestOf(kept, () => lab).map((result) => signed(result, author));
  };

  const present = stage.labs.labs.some(({ id }) => id === lab) ? await stateOf(engine, lab) : null;
  const isOccupied = present !== null && !isOwn(present, own);
  const state: LabWork | null = isOccupied && own !== undefined ? await progress.find(slotOf(lab, own)) : present;
  // A work file may have brought a result without a world.
  if (!state) return { isOccupied, mayBeDrill: lab.includes('@'), results: await bestWith([]) };

  const isInExam = isExamUnderWay(engine, lab, state);
  if (isInExam && state.world.lab?.handedIn) return { isWithheld: true };

  const undo = state.undo.filter((step) => !gradedSteps.has(step));
  const best = await bestWith(await gradeAttempts(engine, stage, lab, { ...state, undo }, author));
  if (!isInExam) for (const step of undo) gradedSteps.add(step);

  const loaded = await stage.lab(state.world);
  const isTestOpen = !state.exam?.passed && Boolean(loaded?.trials?.length);
  // The test runs only where the required goals are met, which gives a rank of at least 1.
  const results = best.map((result) => ({
    ...result,
    work: workIn(result, state),
    isUntested: isTestOpen && result.rank >= 1,
  }));
  const { running, world: closed, moment } = state;
  if (running && moment && partNamed(stage.labs.labs, lab)?.kind === 'exercise')
    noteHandedIn({ running, closed, moment }, results.map(({ rank, work }) => `${rank} ${work}`).join());

  const whole = state.moment && runOf(state.moment);
  const [run, earlier] = whole ? splitRun(whole) : [];
  const mark = isOccupied ? undefined : entryOf(progress.marks, lab);
  return {
    isOccupied,
    mayBeDrill: loaded?.display?.(state.world).isDrill ?? loaded?.display?.(state.world).hasTasks,
    results,
    run: run ? { code: await lectureCode(run, state.world, stage), earlier, mark } : undefined,
  };
}

function workIn({ text }: KeptResult, { exam }: LabWork): string | undefined {
  const { run }: Result = JSON.parse(text);
  if (!run) return undefined;

  // With a week's input, it is too large to send at every pause. A built-in lab isn't corrected, so only its test matters.
  if (run.start.earlier) return printOf(exam?.faults.filter(({ verdict }) => verdict === 'passed').length ?? 0);
  return printOf(stepsOf(run));
}
