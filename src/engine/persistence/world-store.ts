import type { LabFiles } from '../../lab/format/files';
import type { World } from '../../world/world';
import type { ExamResult, LabSummary } from '../ports';
import type { Moment } from '../replay/input-log';
import type { Checkpoint } from '../timeline/checkpoints';
import type { Marks } from './marks';

/** What somebody has done in one lab, or without one. */
export interface LabState {
  readonly world: World;
  /** Newest last. Worlds share what didn't change, in the store too. */
  readonly undo: readonly Checkpoint[];
  readonly exam: ExamResult | null;
  /** The way to the world; absent where none was kept. */
  readonly moment?: Moment;
}

/** The way to the saved world. */
export interface StoredLog {
  readonly moment: Moment;
  /** Characters of the world as text: an earlier release writes the world without its way. */
  readonly length: number;
}

/** What is kept between visits, by key. */
export interface StoredData {
  /** The present world as text: what every release has kept. */
  current: string;
  way: StoredLog | null;
  /** What belongs to the present world. */
  beside: Omit<LabState, 'world'> & { readonly lab: string | null };
  marks: Marks;
  /** The foreign labs, and the files of each. */
  shelf: readonly LabSummary[];
  [files: `files/${string}`]: LabFiles;
  /** Work in a lab that isn't open now. */
  [lab: `lab/${string}`]: LabState;
}

/** Where it is kept. Every method rejects where that isn't possible. */
export interface WorldStore {
  /** Null when nothing was saved. */
  read<K extends keyof StoredData>(key: K): Promise<StoredData[K] | null>;
  /** All of it or nothing. */
  write(values: Partial<StoredData>): Promise<void>;
  remove(key: keyof StoredData): Promise<void>;
}
