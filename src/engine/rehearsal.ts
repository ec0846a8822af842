import { type Changes, changesOf } from '../incidents/rehearsal/changes';
import { RehearsalError } from '../incidents/rehearsal/refusals';
import { rehearsalWorld } from '../incidents/rehearsal/world';
import type { Translated } from '../text/translated';
import type { Rehearsal, RehearsalMachine, RehearsalNote } from '../world/rehearsal';
import type { World } from '../world/world';

export interface RehearsalView {
  readonly name: string;
  readonly machines: readonly Pick<RehearsalMachine, 'name' | 'node'>[];
  readonly notes: readonly RehearsalNote[];
  readonly changes: Changes | null;
}

export function rehearsalView(world: World): RehearsalView | null {
  if (!world.rehearsal) return null;
  const { name, machines, notes } = world.rehearsal;
  return { name, machines: machines.map(({ name, node }) => ({ name, node })), notes, changes: changesOf(world) };
}

/** Builds the copy and hands it to `install`. Answers why it can't run, if so. */
export async function openRehearsal(
  plan: Rehearsal,
  install: (world: World) => Promise<void>,
): Promise<Translated | null> {
  try {
    await install(await rehearsalWorld(plan, 1));
    return null;
  } catch (error) {
    if (error instanceof RehearsalError) return error.text;
    throw error;
  }
}
