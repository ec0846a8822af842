import * as z from 'zod/mini';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { runOf, runSchema } from '../class/run';
import { withClusterName } from '../clusters/name-in-file';
import { isOutdated } from '../exam/tested-work';
import { attemptOf } from '../labs/attempt';
import { fingerprint } from '../replay/fingerprint';
import { refuseSittingCopy } from '../sittings/access';
import type { ImportedLabs } from './imported-labs';
import { packSteps, stepsSchema } from './packed-steps';
import { markSchema, testSchema } from './portable';
import { packWorld } from './world-file';
import type { LabState } from './world-store';

/** What a lab's world file has under `backup`, so that the work can be handed in elsewhere. Points still come from a replay. */
const backupSchema = z.object({
  /** Null if the work began in a world without one. */
  run: z.nullable(runSchema),
  attempt: z.optional(z.enum(['guided', 'challenge'])),
  learner: z.optional(z.number()),
  undo: z.optional(stepsSchema),
  redo: z.optional(stepsSchema),
  /** The latest result of the lab's test. */
  exam: z.optional(z.object({ result: testSchema, isOutdated: z.boolean() })),
  /** The file of all work has the marks in its index instead. */
  mark: z.optional(markSchema),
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

/** The fields of a backup that hold a lab's state beside its `world`. A new field of the state doesn't compile without one. */
export function backupOf({ world, moment, undo, redo = [], exam, learner }: LabState, withSteps = true) {
  const run = moment ? runOf(moment) : null;
  const present = { world, moment: run && moment ? moment : null };
  const fields = {
    learner,
    undo: withSteps ? packSteps(undo, present) : undefined,
    redo: withSteps && redo.length > 0 ? packSteps(redo, present) : undefined,
    exam: exam ? { result: exam, isOutdated: isOutdated(exam, { all: undo }) } : undefined,
  } satisfies Record<Exclude<keyof LabState, 'world' | 'release' | 'moment' | 'graded'>, unknown>;
  return { run, ...fields };
}

/** The current world as a file, with its lab and work. A cluster's has only its machines and name, since labs and embedded clusters start from it. */
export async function packBackup(labs: ImportedLabs, page?: unknown): Promise<Uint8Array> {
  const { engine } = labs;
  const { persistence } = engine;
  refuseSittingCopy(engine.lab);
  await persistence.restore(engine.lab);
  const { closedWorld, moment } = await persistence.snapshot();
  if (!closedWorld.lab) return packWorld(withClusterName(closedWorld, persistence.clusters.open?.name));

  const { checkpoints, exam, learner, progress } = persistence;
  const state = { moment, undo: checkpoints.all, redo: checkpoints.undone, exam, learner };
  const mark = markSchema.safeParse(entryOf(progress.marks, closedWorld.lab.id)).data;
  const world = await labs.embedLab(closedWorld);
  return packWorld(withBackup(world, { ...backupOf({ ...state, world }), attempt: attemptOf(engine), mark, page }));
}

/** Reads the backup in the text of a valid world file, or says why it has none. */
export function readBackup(text: string): Backup | 'no-run' | 'edited' {
  const { backup, ...world } = JSON.parse(text) as { backup?: Backup };
  if (backup === undefined) return 'no-run';
  // Not the parsed copy: the order of a fault's fields can reach the world.
  return z.safeParse(backupSchema, backup).success && backup.seal === sealOf(world, backup) ? backup : 'edited';
}

/** The backup in an entry of the file of all work, or null if that is damaged. */
export function backupIn(text: string): Backup | null {
  return recover(SyntaxError, null, () => {
    const backup = text.startsWith('{') ? readBackup(text) : 'edited';
    return typeof backup === 'string' ? null : backup;
  });
}
