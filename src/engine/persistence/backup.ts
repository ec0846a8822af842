import * as z from 'zod/mini';
import type { World } from '../../world/world';
import { runOf, runSchema } from '../class/run';
import { attemptOf } from '../labs/attempt';
import { fingerprint } from '../replay/fingerprint';
import { refuseSittingCopy } from '../sittings/access';
import type { ImportedLabs } from './imported-labs';
import { packWorld } from './world-file';

/** What a lab's world file has under `backup`, so that the work can be handed in elsewhere. Points still come from a replay. */
const backupSchema = z.object({
  /** Null if the work began in a world without one. */
  run: z.nullable(runSchema),
  attempt: z.optional(z.enum(['guided', 'challenge'])),
  learner: z.optional(z.number()),
  /** What the page keeps about the lab. The engine only carries it. */
  page: z.optional(z.unknown()),
  /** Checksum of the rest of the file. Like a result's seal, it shows a careless edit and proves nothing. */
  seal: z.string(),
});

export type Backup = z.infer<typeof backupSchema>;

const sealOf = (world: object, backup: object): string =>
  fingerprint(JSON.stringify({ ...world, release: undefined, backup: { ...backup, seal: undefined } }));

export const withBackup = (world: World, backup: Omit<Backup, 'seal'>): World & { backup: Backup } => ({
  ...world,
  backup: { ...backup, seal: sealOf(world, backup) },
});

/** The current world as a file, with its lab and run. */
export async function packBackup(labs: ImportedLabs, page?: unknown): Promise<Uint8Array> {
  const { engine } = labs;
  const { persistence } = engine;
  refuseSittingCopy(engine.lab);
  await persistence.restore(engine.lab);
  const { closedWorld, moment } = await persistence.snapshot();
  if (!closedWorld.lab) return packWorld(closedWorld);
  const backup = { run: runOf(moment), attempt: attemptOf(engine), learner: persistence.learner, page };
  return packWorld(withBackup(await labs.embedLab(closedWorld), backup));
}

/** Reads the backup in the text of a valid world file, or says why it has none. */
export function readBackup(text: string): Backup | 'no-run' | 'edited' {
  const { backup, ...world } = JSON.parse(text) as { backup?: Backup };
  if (backup === undefined) return 'no-run';
  // Not the parsed copy: the order of a fault's fields can reach the world.
  return z.safeParse(backupSchema, backup).success && backup.seal === sealOf(world, backup) ? backup : 'edited';
}
