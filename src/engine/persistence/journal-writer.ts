import { recover } from '../../kernel/expected-errors';
import type { Moment } from '../replay/input-log';
import { type JournalEntry, journalBetween } from '../replay/journal';
import { withPackedStart } from '../steps/packed-start';
import { type Delta, deltaBetween } from './delta';
import { serializeWorld } from './world-size';
import { journalKey, type LabState, type StoredData, type WorldStore } from './world-store';

/** A page that opens reads the whole journal, so past either limit the next write is a checkpoint. */
const RECORDS_MAX = 1_000;
const CHARACTERS_MAX = 4 * 2 ** 20;
/** From this share of a limit, a checkpoint is worth writing while the user pauses. */
const LONG_SHARE = 0.1;

export type Work = LabState & { readonly moment: Moment; readonly cluster?: string };

/** A world and its input log, relative to those of the previous record. */
export interface Advance {
  readonly input?: readonly JournalEntry[];
  readonly world: Delta | null;
}

/** A number is a position among the previous undo steps, followed by the previous redo steps. */
export type RecordedStep = number | (Advance & { readonly label: string });

/** What was typed since the previous record, and what that changed. This is a stored format. */
export interface JournalRecord extends Advance {
  /** The id of the checkpoint that the journal continues. */
  readonly checkpoint: string;
  /** Both are present if the steps have changed. */
  readonly undo?: readonly RecordedStep[];
  readonly redo?: readonly RecordedStep[];
  /** Present if the result of the lab's test has changed. */
  readonly exam?: LabState['exam'];
}

type Steps = Pick<Work, 'undo' | 'redo'>;

export const allSteps = ({ undo, redo = [] }: Steps): Steps['undo'] => [...undo, ...redo];

const isSameList = (a: Steps['redo'] = [], b: Steps['redo'] = []): boolean =>
  a.length === b.length && a.every((step, at) => step === b[at]);

export const hasSameUndo = (a: Steps, b: Steps): boolean => isSameList(a.undo, b.undo) && isSameList(a.redo, b.redo);

function recordBetween(before: Work, after: Work, checkpoint: string): JournalRecord {
  const advanceTo = ({ world, moment }: Pick<LabState, 'world' | 'moment'>): Advance => ({
    input: moment && journalBetween(before.moment, moment),
    world: deltaBetween(before.world, world),
  });
  const known = allSteps(before);
  const recorded = (steps: Steps['redo'] = []) =>
    steps.map((step) => {
      const position = known.indexOf(step);
      return position < 0 ? { label: step.label, ...advanceTo(step) } : position;
    });

  return {
    checkpoint,
    ...advanceTo(after),
    ...(!hasSameUndo(before, after) && { undo: recorded(after.undo), redo: recorded(after.redo) }),
    ...(after.exam !== before.exam && { exam: after.exam }),
  };
}

/**
 * Stores the open lab's work as a checkpoint and a journal of small records. A record holds the effects of its input too.
 * Running the input again would need the shell that it was typed into, and the release that it was typed in.
 *
 * Each write is atomic, includes the values in `others`, and must have ended before the next begins.
 */
export class JournalWriter {
  /** How many records the store holds. At first they are those of the previous visit. */
  records = 0;
  readonly #store: WorldStore;
  #characters = 0;
  #checkpoint = '';
  /** Null until this visit's first checkpoint, since reading a world may have migrated it. */
  #stored: Work | null = null;

  constructor(store: WorldStore) {
    this.#store = store;
  }

  get isLong(): boolean {
    return this.records >= LONG_SHARE * RECORDS_MAX || this.#characters >= LONG_SHARE * CHARACTERS_MAX;
  }

  /** Writes a checkpoint instead if a record wouldn't be small. */
  async append(work: Work, others: Partial<StoredData>): Promise<void> {
    const record = this.#recordOf(work);
    if (record === null || this.#characters + record.length > CHARACTERS_MAX) return this.checkpoint(work, others);

    const values = { ...others };
    values[journalKey(this.records)] = record;
    await this.#store.write(values);

    this.records++;
    this.#characters += record.length;
    this.#stored = work;
  }

  /** Writes the whole work, and empties the journal. Rejects with WorldTooLargeError, or the store's error. */
  async checkpoint(work: Work, others: Partial<StoredData>, durability?: 'strict'): Promise<void> {
    const { world, moment, undo, redo, exam, learner, cluster } = work;
    const checkpoint = crypto.getRandomValues(new Uint32Array(2)).join('-');
    const current = serializeWorld(withPackedStart(world));
    const values: Partial<StoredData> = {
      ...others,
      current,
      way: { moment, length: current.length, checkpoint, cluster },
      beside: { lab: world.lab?.id ?? null, undo, redo, exam, learner },
    };
    for (let at = 0; at < this.records; at++) values[journalKey(at)] = null;
    await this.#store.write(values, durability);

    this.records = 0;
    this.#characters = 0;
    this.#checkpoint = checkpoint;
    this.#stored = work;
  }

  #recordOf(work: Work): string | null {
    const stored = this.#stored;
    if (!stored || this.records >= RECORDS_MAX) return null;
    // Another lab's, cluster's or learner's worlds share nothing with the stored one.
    if (stored.cluster !== work.cluster) return null;
    if (stored.world.lab?.id !== work.world.lab?.id || stored.learner !== work.learner) return null;

    return recover(RangeError, null, () => JSON.stringify(recordBetween(stored, work, this.#checkpoint)));
  }
}
