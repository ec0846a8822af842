import type { World } from '../../world/world';
import type { Cluster } from '../clusters/cluster';
import type { SimulationFactory } from '../ports';
import type { Moment } from '../replay/input-log';
import { foldJournal } from '../replay/journal';
import type { Checkpoint } from '../timeline/checkpoints';
import { applyDelta } from './delta';
import { type Advance, allSteps, type JournalRecord, type RecordedStep } from './journal-writer';
import { journalKey, type LabState, type StoredLog, type WorldStore } from './world-store';

const RECORDS_PER_READ = 16;

/** The checkpoint's world and log, the journal after them, and the clusters' names. */
export interface StoredWork {
  readonly current: string | null;
  readonly log: StoredLog | null;
  readonly journal: readonly string[];
  readonly clusters: readonly Cluster[];
}

export type Extras = Pick<LabState, 'undo' | 'redo' | 'exam' | 'learner'>;

export interface SavedWork {
  readonly world: World;
  readonly moment?: Moment;
  /** Brings the checkpoint's undo steps and test result up to date. Those are large, and are read later. */
  readonly updates: readonly ((extras: Extras) => Extras)[];
  /** The journal ends in records that can't be read. */
  readonly isCutShort?: true;
}

/** Rejects if storage is unavailable. */
export async function readStoredWork(store: WorldStore): Promise<StoredWork> {
  const [current, log, journal, clusters] = await Promise.all([
    store.read('current'),
    store.read('way').catch(() => null),
    readJournal(store),
    store.read('clusters'),
  ]);
  return { current, log: log?.length === current?.length ? log : null, journal, clusters: clusters ?? [] };
}

async function readJournal(store: WorldStore): Promise<string[]> {
  const journal: string[] = [];

  for (;;) {
    const reads = Array.from({ length: RECORDS_PER_READ }, (_, at) => store.read(journalKey(journal.length + at)));
    for (const record of await Promise.all(reads)) {
      if (record === null) return journal;
      journal.push(record);
    }
  }
}

/** The work after the journal's last record; null if nothing was saved. Throws if the world can't be read. */
export function recoverWork(stored: StoredWork, factory: SimulationFactory): SavedWork | null {
  if (stored.current === null) return null;

  let recovered: Omit<SavedWork, 'world'> = { updates: [] };
  // The journal is of the checkpoint's release, so it is applied before any migration.
  const world = factory.parse(stored.current, ({ release, ...checkpoint }) => {
    const work = applyJournal(checkpoint as unknown as World, stored);
    recovered = work;
    return { ...work.world, release };
  });
  return { ...recovered, world };
}

function applyJournal(world: World, { log, journal }: StoredWork): SavedWork {
  let work: SavedWork = { world, moment: log?.moment, updates: [] };

  try {
    for (const text of journal) {
      const record = JSON.parse(text) as JournalRecord;
      // A release without a journal has saved since.
      if (record.checkpoint !== log?.checkpoint) break;
      work = applyRecord(work, record);
    }
  } catch (error) {
    if (![SyntaxError, TypeError, RangeError].some((kind) => error instanceof kind)) throw error;
    return { ...work, isCutShort: true };
  }
  return work;
}

function applyRecord(before: SavedWork, record: JournalRecord): SavedWork {
  const advance = ({ world, input }: Advance) => ({
    world: applyDelta(before.world, world) as World,
    moment: (input && foldJournal(input, before.moment)) ?? undefined,
  });
  const read = (step: RecordedStep) => (typeof step === 'number' ? step : { label: step.label, ...advance(step) });
  const update = extrasUpdate(record.undo?.map(read), record.redo?.map(read), record.exam);

  return { ...advance(record), updates: [...before.updates, update] };
}

type ReadSteps = readonly (number | Checkpoint)[] | undefined;

function extrasUpdate(undo: ReadSteps, redo: ReadSteps, exam: JournalRecord['exam']) {
  return (extras: Extras): Extras => {
    const known = allSteps(extras);
    const found = (steps: ReadSteps) =>
      steps?.flatMap((step) => (typeof step === 'number' ? (known[step] ?? []) : step));

    return {
      ...extras,
      undo: found(undo) ?? extras.undo,
      redo: found(redo) ?? extras.redo,
      exam: exam === undefined ? extras.exam : exam,
    };
  };
}
