import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { sittingOf } from '../../lab/format/sitting-key';
import type { Author } from '../class/work-results';
import { seedOf } from '../labs/lab-switching';
import { backupOf, withBackup } from '../persistence/backup';
import { type ImportedLabs, ignoreStorageError } from '../persistence/imported-labs';
import { slotOf } from '../persistence/lab-progress';
import { serializeWorld, WorldTooLargeError } from '../persistence/world-size';
import type { KeptResult } from '../persistence/world-store';
import type { SimulationFactory } from '../ports';
import { labIdOf } from '../replay/lab-stage';
import { stageOf } from '../replay/stage-of';
import { withPackedStart } from '../steps/packed-start';
import { isSlides } from '../steps/whereabouts';
import { collectClusters } from './clusters';
import { markWithTest } from './completion';
import { packPortfolio } from './file';
import { hasWork, isOwn, stateOf, workPrint } from './lab-work';
import { bestOf, byRank, gradeAttempts, keepResults, signed } from './results';

/** A lab or cluster of which the file has less than the learner would expect. */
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

/** Without sittings, and without the labs in which only another learner has worked. */
async function importedFiles(labs: ImportedLabs, own: number | undefined): Promise<LabFiles[]> {
  const all: LabFiles[] = [];
  for (const { id } of await labs.list()) {
    if (sittingOf(id) || !isOwn((await stateOf(labs.engine, id)) ?? {}, own)) continue;
    const files = await ignoreStorageError(labs.store.read(`files/${id}`));
    if (files) all.push(files);
  }
  return all;
}

/**
 * Packs a learner's work in every lab. It opens none of them, so the learner can work on meanwhile. Unless it `isGraded`, the
 * file is for a class server: it has only the results that were kept earlier, and no undo steps, clusters or unused labs.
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
      const isWorthKeeping = hasWork(state) || (isGraded && Boolean(state.redo?.length));
      if (!isWorthKeeping || marks.get(lab)?.movedWork === workPrint(state)) continue;
      if (isGraded && state === present) {
        await markWithTest(engine, lab, state);
        const mark = entryOf(progress.marks, lab);
        if (mark) marks.set(lab, mark);
      }
      const world = await labs.embedLab(state.world);
      const backup = backupOf({ ...state, world }, isGraded);
      const stored = withBackup(withPackedStart(world), { ...backup, attempt: marks.get(lab)?.attempt });
      backups.push({ lab, text: serializeWorld(stored) });
    } catch (error) {
      if (!(error instanceof WorldTooLargeError || error instanceof LabError)) throw error;
      omitted.push({ lab, why: error instanceof LabError ? 'unreadable' : 'too-large' });
    }
  }
  const results = await bestResults(store, author, graded);
  for (const { lab } of backups)
    if (!isSlides(stage.labs.labs, lab) && !results.some((result) => result.lab === lab))
      omitted.push({ lab, why: 'no-result' });
  const { clusters, leftOut } = isGraded ? await collectClusters(engine) : { clusters: [], leftOut: [] };
  omitted.push(...leftOut);

  const bytes = packPortfolio({
    ...author,
    open: engine.lab ?? engine.persistence.clusters.open?.id ?? null,
    marks: Object.fromEntries(marks),
    page,
    backups,
    clusters,
    labs: isGraded ? await importedFiles(labs, own) : [],
    results,
  });
  return { bytes, results: new Set(results.map(({ lab }) => labIdOf(lab))).size, omitted };
}
