import { RELEASE } from '../../kernel/release';
import { migrateWorld } from '../../simulation/migration/migrate-world';
import type { World } from '../../world/world';
import { workStamp } from '../exam/tested-work';
import type { ExamResult } from '../ports';
import { releaseOf } from '../replay/input-log';
import type { Checkpoint } from '../timeline/checkpoints';
import { type EarlierDowntime, earlierTile } from './stored-tiles';
import type { LabState } from './world-store';

/** The world of an undo step or of a lab that wasn't open. These are stored as objects, and usually only their log names a release. */
export const migrateStored = ({ world, moment, release }: Pick<LabState, 'world' | 'moment' | 'release'>): World =>
  migrateWorld(world, release ?? (moment ? releaseOf(moment.branch) : RELEASE));

type StoredTest = ExamResult & { readonly downtimes?: readonly EarlierDowntime[] };

/** Release 1.0 didn't note which work was tested, so its test is taken to be of the work that was stored with it. */
export function migrateTest(stored: StoredTest | null, undo: readonly Checkpoint[]): ExamResult | null {
  if (!stored) return null;

  const { downtimes = [], work = workStamp({ all: undo }), ...test } = stored;
  if (test.tiles || test.faults.length === 0) return { ...test, work };
  return { ...test, work, tiles: test.faults.map((fault) => earlierTile(fault, downtimes)) };
}
