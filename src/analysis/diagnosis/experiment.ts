import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import type { CommandResult } from '../../shell/command';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { Command } from './cause';

const TURNS_MAX = 10_000;
const LIMIT_MS = 180_000;

/** Runs a command in a copy of the world. Null if its machine isn't running, or a student's script never ends. */
export async function experiment(
  world: World,
  { machine, text }: Command,
  { stdin, ...hooks }: { stdin?: string } & Partial<Pick<Runtime, 'onLeave' | 'pause'>> = {},
): Promise<(CommandResult & { readonly world: World }) | null> {
  if (entryOf(world.machines, machine)?.power !== 'running') return null;
  const sandbox = new Sandbox(world, { turns: TURNS_MAX });
  Object.assign(sandbox.runtime, hooks);
  try {
    return { ...(await sandbox.command(machine, text, { stdin, limit: LIMIT_MS })), world: sandbox.world };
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
