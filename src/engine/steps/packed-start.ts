/** A part's world holds its start as `begun`. They share nearly everything in memory, but as text each would be written in full. */
import type { World } from '../../world/world';
import { applyDelta, type Delta, deltaBetween } from '../persistence/delta';

/** This is a stored format. */
interface PackedLab {
  readonly begunAsDelta?: Delta | null;
}

/** The world to write as text. Only `withUnpackedStart` makes it usable again. */
export function withPackedStart(world: World): World {
  if (!world.lab?.begun) return world;

  const { begun, ...lab } = world.lab;
  const packed = { ...lab, begunAsDelta: deltaBetween({ ...world, lab }, begun) };
  return { ...world, lab: packed };
}

/** Takes a world as it was parsed, before any migration. Throws TypeError if it is damaged. */
export function withUnpackedStart<Stored extends { readonly lab?: unknown }>(stored: Stored): Stored {
  const { begunAsDelta, ...lab } = (stored.lab ?? {}) as PackedLab;
  if (begunAsDelta === undefined) return stored;

  const { release: _release, backup: _backup, ...world } = stored as Record<string, unknown>;
  return { ...stored, lab: { ...lab, begun: applyDelta({ ...world, lab }, begunAsDelta) } };
}
