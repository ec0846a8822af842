/** Undo steps in a backup, the newest first. Each is stored as its difference from the one after it. */
import * as z from 'zod/mini';
import type { World } from '../../world/world';
import type { Moment, Start } from '../replay/input-log';
import { foldJournal, type JournalEntry, journalBetween } from '../replay/journal';
import { CHECKPOINTS_MAX, type Checkpoint } from '../timeline/checkpoints';
import { applyDelta, type Delta, deltaBetween } from './delta';

/** Older steps are left out beyond this, so that large deleted files can't make a backup too large to open. */
const CHARACTERS_MAX = 32 * 2 ** 20;

export const stepsSchema = z
  .array(
    z.object({
      label: z.string(),
      world: z.custom<Delta | null>(),
      input: z.optional(z.array(z.custom<JournalEntry>())),
    }),
  )
  // The redo steps also hold the world that the first undo left.
  .check(z.maxLength(CHECKPOINTS_MAX + 1));

type PackedSteps = z.infer<typeof stepsSchema>;

/** The end of the work, which the newest step is compared with. */
interface Present {
  readonly world: World;
  readonly moment: Moment | null;
}

export function packSteps(steps: readonly Checkpoint[], present: Present): PackedSteps {
  const packed: PackedSteps = [];
  let later = present;
  let characters = 0;

  for (const { label, world, moment } of steps.toReversed()) {
    const step = {
      label,
      world: deltaBetween(later.world, world),
      input: moment && journalBetween(later.moment, moment),
    };
    characters += JSON.stringify(step).length;
    if (characters > CHARACTERS_MAX) break;

    packed.push(step);
    later = { world, moment: moment ?? later.moment };
  }
  return packed;
}

/** Oldest first. `adopt` gives the start of each earlier attempt. Throws TypeError or RangeError if they are damaged. */
export function unpackSteps(packed: PackedSteps, present: Present, adopt: (start: Start) => Start): Checkpoint[] {
  const adopted = (entry: JournalEntry): JournalEntry => {
    const root = entry.begins?.root;
    return root && 'start' in root
      ? { ...entry, begins: { ...entry.begins, root: { start: adopt(root.start) } } }
      : entry;
  };
  const steps: Checkpoint[] = [];
  let later = present;

  for (const { label, world: delta, input } of packed) {
    const world = applyDelta(later.world, delta) as World;
    const moment = input && foldJournal(input.map(adopted), later.moment);
    steps.unshift({ label, world, ...(moment && { moment }) });
    later = { world, moment: moment ?? later.moment };
  }
  return steps;
}
