import { RELEASE } from '../../kernel/release';
import { migrateWorld } from '../../simulation/migration/migrate-world';
import type { World } from '../../world/world';
import { type Moment, releaseOf } from '../replay/input-log';

/** The world of an undo step or of a lab that wasn't open. These are stored as objects, and only their log names a release. */
export const migrateStored = ({ world, moment }: { readonly world: World; readonly moment?: Moment }): World =>
  migrateWorld(world, moment ? releaseOf(moment.branch) : RELEASE);
