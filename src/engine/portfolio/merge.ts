import { LabError } from '../../lab/format/problem';
import { labKey } from '../../lab/format/read-lab';
import { isClusterId } from '../clusters/cluster';
import { leaveLab, switchCluster } from '../clusters/switching';
import type { Engine } from '../engine';
import { seedOf, switchLab } from '../labs/lab-switching';
import { changeLearner } from '../labs/learners';
import { type Backup, backupIn } from '../persistence/backup';
import { importWorld } from '../persistence/import-world';
import type { ImportedLabs } from '../persistence/imported-labs';
import { mergeMark } from '../persistence/portable';
import type { WorkSource } from '../persistence/restore-backup';
import type { SimulationFactory } from '../ports';
import type { PracticeReason } from '../protocol';
import { labIdOf } from '../replay/lab-stage';
import { carryOver } from './carry-over';
import { type MergedCluster, mergeCluster } from './clusters';
import type { Portfolio } from './file';
import { compare, hasWork, stateOf } from './lab-work';
import { mergeResults } from './results';

export interface MergedLab {
  /** The id of a lab or cluster. */
  readonly lab: string;
  readonly inFile?: MergedCluster['inFile'];
  /** `known`: this browser had all of it. `conflict`: each has work that the other lacks, and this browser's stays. */
  readonly outcome: 'restored' | 'known' | 'conflict' | 'damaged';
  readonly practice?: PracticeReason | null;
  readonly endedChallenge?: boolean;
}

/** Adds a file's work to this browser's. A lab's world is replaced only by a later state of the same attempt, and a cluster never. */
export async function mergeWork(
  labs: ImportedLabs,
  factory: SimulationFactory,
  file: Portfolio,
  source: WorkSource = 'file',
): Promise<MergedLab[]> {
  const { engine, store } = labs;
  const { persistence } = engine;
  const wasOpen = engine.lab ?? persistence.clusters.open?.id;
  const wasInUse = hasWork(await persistence.snapshot());
  const merged: MergedLab[] = [];
  await addLabs(labs, file);
  for (const cluster of file.clusters ?? []) merged.push(await mergeCluster(engine, cluster));
  for (const { lab, text } of file.backups) {
    const backup = backupIn(text);
    if (backup) await claimLab(labs, lab, backup, file.name);
    const outcome = backup ? compare(await stateOf(engine, lab), backup) : 'damaged';
    merged.push(outcome === 'newer' ? await restoreLab(labs, factory, { lab, text }, source) : { lab, outcome });
  }
  const restored = merged.flatMap(({ lab, outcome }) => (outcome === 'restored' ? lab : []));
  // A lab that this browser has only opened would look as if the work were lost.
  const resumed = wasInUse ? undefined : (restored.find((lab) => lab === file.open) ?? restored.at(-1));
  await reopen(engine, resumed ?? wasOpen);
  await engine.settle();
  for (const [lab, mark] of Object.entries(file.marks))
    mergeMark(persistence.progress, lab, mark, restored.includes(lab));
  await mergeResults(store, file.results);

  // The work may have come in another version of the open lab.
  if (engine.lab?.includes('@')) {
    const keys = (await labs.list()).map(({ id }) => id);
    await carryOver(engine, engine.lab, keys, persistence.learner);
    await engine.settle();
  }
  await engine.save();
  return merged.filter((each) => !isRepetition(each, merged));
}

/** A placeholder has gone once a lab was opened. */
function reopen(engine: Engine, id: string | undefined): Promise<void> {
  if (id === undefined) return leaveLab(engine);
  if (!isClusterId(id)) return switchLab(engine, id);
  return engine.persistence.clusters.has(id) ? switchCluster(engine, id) : leaveLab(engine);
}

/** A lab that can't be read here is reported with its backup, if it has work. */
async function addLabs(labs: ImportedLabs, file: Portfolio): Promise<void> {
  const known = (await labs.list()).map(({ id }) => id);
  for (const files of file.labs ?? [])
    try {
      if (!known.includes(labKey(files))) await labs.keep(files);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
    }
}

/** Versions of one lab are reported once, unless one needs the learner's attention. */
function isRepetition(entry: MergedLab, all: readonly MergedLab[]): boolean {
  const plain = all.filter(
    ({ lab, outcome, practice, endedChallenge }) =>
      lab.startsWith(`${labIdOf(entry.lab)}@`) &&
      ['restored', 'known'].includes(outcome) &&
      !practice &&
      !endedChallenge,
  );
  return plain.includes(entry) && entry !== (plain.findLast(({ outcome }) => outcome === 'restored') ?? plain[0]);
}

/** Opens one lab's work by the rules of a backup. What it replaces becomes an undo step. */
export async function restoreLab(
  labs: ImportedLabs,
  factory: SimulationFactory,
  { lab, text }: Portfolio['backups'][number],
  source: WorkSource = 'file',
): Promise<MergedLab> {
  const answer = await importWorld(new TextEncoder().encode(text), factory, labs, { source });
  if (answer.error !== null) return { lab, outcome: 'damaged' };
  await labs.engine.settle();
  return {
    lab,
    outcome: 'restored',
    practice: answer.restored?.practice,
    endedChallenge: answer.restored?.endedChallenge,
  };
}

/** On a shared computer, puts another learner's work aside, as a link with the file's name would. */
async function claimLab({ engine }: ImportedLabs, lab: string, { learner }: Backup, name: string): Promise<void> {
  const owner = (await stateOf(engine, lab))?.learner;
  const isListed = engine.labSession.catalogue.labs.some(({ id }) => id === lab);
  if (!isListed || owner === undefined || owner === learner || learner !== seedOf(name)) return;
  await engine.openLab(lab);
  await changeLearner(engine, name);
}
