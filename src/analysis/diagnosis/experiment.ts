import { entryOf } from '../../kernel/records';
import type { Pause, Runtime } from '../../kernel/runtime';
import type { CommandResult } from '../../shell/command';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { Command } from './cause';

const TURNS_MAX = 10_000;
export const LIMIT_MS = 180_000;
/** The status of a command that was still running at that limit. */
export const TIMED_OUT = 124;

const pauses = new WeakMap<World, Pause | undefined>();

export const pauseOf = (world: World): Pause | undefined => pauses.get(world);

/**
 * An equal world on which every experiment awaits `pause` between its steps, as do those on their results. It has caches of
 * its own, so a pause that cancels the work by throwing spoils nobody else's.
 */
export function inBackground(world: World, pause: Pause | undefined): World {
  const copy = { ...world };
  pauses.set(copy, pause);
  return copy;
}

interface Options extends Partial<Pick<Runtime, 'onAttempt' | 'onLeave' | 'pause'>> {
  readonly stdin?: string;
  /** Changes the copy before the command runs. */
  readonly prepare?: (sandbox: Sandbox) => void;
}

/** Runs a command in a copy of the world. Null if its machine isn't running, or a student's script never ends. */
export async function experiment(
  world: World,
  { machine, text }: Command,
  { stdin, prepare, ...hooks }: Options = {},
): Promise<(CommandResult & { readonly world: World }) | null> {
  if (entryOf(world.machines, machine)?.power !== 'running') return null;
  const sandbox = new Sandbox(world, { turns: TURNS_MAX });
  const pause = pauseOf(world);
  Object.assign(sandbox.runtime, { pause }, hooks);
  try {
    prepare?.(sandbox);
    const result = await sandbox.command(machine, text, { stdin, limit: LIMIT_MS });
    return { ...result, world: pause ? inBackground(sandbox.world, pause) : sandbox.world };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}

/** The first of some commands after which `isCured` holds. */
export async function firstCure(
  world: World,
  commands: readonly Command[],
  isCured: (after: World) => boolean | Promise<boolean>,
): Promise<Command | undefined> {
  for (const command of commands) {
    const result = await experiment(world, command);
    if (result && (await isCured(result.world))) return command;
  }
  return undefined;
}
