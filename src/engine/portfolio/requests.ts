import type { LabFiles } from '../../lab/format/files';
import type { Author } from '../class/work-results';
import { switchToOtherCluster } from '../clusters/switching';
import { type ImportedLabs, ignoreStorageError } from '../persistence/imported-labs';
import type { Marks } from '../persistence/marks';
import type { WorkSource } from '../persistence/restore-backup';
import type { LearnerProgress, StoredData } from '../persistence/world-store';
import type { SimulationFactory } from '../ports';
import { captureLab } from './capture';
import { chooseWork, previewUpdate } from './carry-over';
import { catchUp, type WorkElsewhere } from './catch-up';
import { collectWork } from './collect';
import { markCompleted } from './completion';
import { type Portfolio, readPortfolio } from './file';
import { mergeWork, restoreLab } from './merge';

/** For a file that `inspect` has accepted. */
function accepted(bytes: Uint8Array): Portfolio {
  const file = readPortfolio(bytes);
  if (typeof file === 'string') throw new Error(`the work file can't be read: ${file}`);
  return file;
}

const answersOf = (labs: ImportedLabs, factory: SimulationFactory) => ({
  collect: (author: Author, page: unknown, isGraded: boolean) => collectWork(labs, factory, author, page, isGraded),
  startedLabs: async () => Object.keys(labs.engine.persistence.progress.marks),
  capture: (author: Author, lab: string) => captureLab(labs, factory, author, lab),
  markCompleted: async (ids: readonly string[]) => markCompleted(labs.engine, ids),
  previewUpdate: (lab: string, files: LabFiles, student: string) => previewUpdate(labs.engine, lab, files, student),
  chooseWork: (takesRival: boolean) => chooseWork(labs.engine, takesRival),
  catchUp: (author: Author, work: WorkElsewhere) => catchUp(labs, factory, author, work),
  /** Checks a file and changes nothing. */
  async inspect(bytes: Uint8Array) {
    const file = readPortfolio(bytes);
    return typeof file === 'string' ? file : { name: file.name, sender: file.sender, page: file.page };
  },
  merge: (bytes: Uint8Array, source: WorkSource) => mergeWork(labs, factory, accepted(bytes), source),
  marks: async () => labs.engine.persistence.progress.marks,
  progressOf: (learner: number) => ignoreStorageError(labs.store.read(`learner/${learner}`)),
  /** Null removes what was put aside. Answers whether it is stored. */
  async putAside(learner: number, progress: LearnerProgress | null) {
    const values: Partial<StoredData> = {};
    values[`learner/${learner}`] = progress;
    return (await ignoreStorageError(labs.store.write(values, 'strict'))) !== null;
  },
  /** Installs another learner's marks and clusters. The open lab is left, or it would be marked again. */
  async changeLearner(leaving: number, arriving: number, marks: Marks) {
    const { engine } = labs;
    const { progress, clusters } = engine.persistence;
    // New machines may need a download. If it fails or the page is closed meanwhile, nothing may have changed hands.
    if (!clusters.all.some(({ keptFor }) => keptFor === arriving)) await engine.startWorlds.of(null);
    clusters.changeLearner(leaving, arriving);
    await switchToOtherCluster(engine);
    await engine.settle();
    // These quote the last learner's commands.
    await ignoreStorageError(labs.store.remove('causes'));

    for (const lab of Object.keys(progress.marks)) progress.clearMark(lab);
    for (const [lab, { examEnds: _ends, sittings: _sittings, ...mark }] of Object.entries(marks))
      progress.mark(lab, mark);
    engine.wake();
    await engine.save();
  },
  /** Settles a conflict in favour of the file. */
  async take(bytes: Uint8Array, lab: string, source: WorkSource) {
    const text = accepted(bytes).backups.find((backup) => backup.lab === lab)?.text ?? '';
    const merged = await restoreLab(labs, factory, { lab, text }, source);
    await labs.engine.save();
    return merged;
  },
});

/** The requests behind the protocol's single `portfolio` request. This module is loaded on demand. */
export type PortfolioRequests = ReturnType<typeof answersOf>;

export async function answerPortfolio(
  labs: ImportedLabs,
  factory: SimulationFactory,
  [name, ...params]: readonly unknown[],
): Promise<unknown> {
  await labs.restore();
  await labs.engine.persistence.restore(labs.engine.lab);
  const answer = answersOf(labs, factory)[name as keyof PortfolioRequests];
  return (answer as (...params: unknown[]) => Promise<unknown>)(...params);
}
