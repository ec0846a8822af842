import { entryOf } from '../../kernel/records';
import { LabError } from '../../lab/format/problem';
import { sittingOf } from '../../lab/format/sitting-key';
import { runOf } from '../class/run';
import type { Author } from '../class/work-results';
import { seedOf } from '../labs/lab-switching';
import { withBackup } from '../persistence/backup';
import type { ImportedLabs } from '../persistence/imported-labs';
import { slotOf } from '../persistence/lab-progress';
import { serializeWorld, WorldTooLargeError } from '../persistence/world-size';
import type { KeptResult } from '../persistence/world-store';
import type { SimulationFactory } from '../ports';
import { labIdOf } from '../replay/lab-stage';
import { stageOf } from '../replay/stage';
import { markWithTest } from './completion';
import { packPortfolio } from './file';
import { hasWork, isOwn, stateOf, workPrint } from './lab-work';
import { bestOf, byRank, gradeAttempts, keepResults, signed } from './results';

/** A lab of which the file has less than the learner would expect. */
export interface Omission {
  readonly lab: string;
  readonly why: 'other-learner' | 'no-result' | 'too-large' | 'unreadable';
}

async function bestResults(store: ImportedLabs['store'], author: Author, graded: KeptResult[]) {
  const kept = (await keepResults(store, graded)).filter((result) => isOwn(result, seedOf(author.name)));
  return bestOf(kept, ({ lab }) => lab)
    .sort(byRank)
    .map((result) => signed(result, author));
}

/**
 * Packs a learner's work in every lab. It opens none of them, so the learner can work on meanwhile. Unless it `isGraded`, the
 * file has only the results that were kept earlier.
 */
export async function collectWork(
  labs: ImportedLabs,
  factory: SimulationFactory,
  author: Author,
  page: unknown,
  isGraded = true,
) {
  const { engine, store } = labs;
  const { progress } = engine.persistence;
  const stage = stageOf(engine, factory);
  const own = seedOf(author.name);
  if (isGraded) await engine.goalsLatched();
  const marks = new Map(Object.entries(progress.marks));
  const backups: { lab: string; text: string }[] = [];
  const graded: KeptResult[] = [];
  const omitted: Omission[] = [];
  for (const { id: lab } of stage.labs.labs) {
    const present = sittingOf(lab) ? null : await stateOf(engine, lab);
    if (!present) continue;
    // On a shared computer, the learner's own work may have been put aside for someone else's.
    const state = own === undefined || isOwn(present, own) ? present : await progress.find(slotOf(lab, own));
    if (state !== present) marks.delete(lab);
    if (!state) {
      if (hasWork(present)) omitted.push({ lab, why: 'other-learner' });
      continue;
    }
    try {
      if (isGraded) graded.push(...(await gradeAttempts(engine, stage, lab, state, author)));
      if (!hasWork(state) || marks.get(lab)?.movedWork === workPrint(state)) continue;
      if (isGraded && state === present) {
        await markWithTest(engine, lab, state);
        const mark = entryOf(progress.marks, lab);
        if (mark) marks.set(lab, mark);
      }
      const run = state.moment ? runOf(state.moment) : null;
      const backup = { run, attempt: marks.get(lab)?.attempt, learner: state.learner };
      backups.push({ lab, text: serializeWorld(withBackup(await labs.embedLab(state.world), backup)) });
    } catch (error) {
      if (!(error instanceof WorldTooLargeError || error instanceof LabError)) throw error;
      omitted.push({ lab, why: error instanceof LabError ? 'unreadable' : 'too-large' });
    }
  }
  const results = await bestResults(store, author, graded);
  for (const { lab } of backups)
    if (!results.some((result) => result.lab === lab)) omitted.push({ lab, why: 'no-result' });
  const bytes = packPortfolio({
    ...author,
    open: engine.lab,
    marks: Object.fromEntries(marks),
    page,
    backups,
    results,
  });
  return { bytes, results: new Set(results.map(({ lab }) => labIdOf(lab))).size, omitted };
}
