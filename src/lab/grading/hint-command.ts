import type { Command } from '../../analysis/diagnosis/cause';
import { findResources } from '../../analysis/facts/primitives';
import { worldFacts } from '../../analysis/facts/world-facts';
import { recover } from '../../kernel/expected-errors';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { compileFormula, PredicateError, plainValue } from '../expressions/predicate';
import type { HintLadder } from '../format/model';
import { withoutIdleOptions } from './idle-options';
import { withMachines } from './machine-references';
import { worldsDiffer } from './world-difference';

const RESOURCE = /\bresource\(([^()]+)\)/g;
/** The expression may have three levels of parentheses. */
const FACT = /\bfact\(((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))+)\)/g;

/** A hint's command with the student's own names in it, in the syntax of their tools. Null if it is meant for a node that runs nothing yet. */
export async function commandOf({ command }: HintLadder, world: World): Promise<Command | null> {
  if (!command) return null;
  const filled = command.type
    .replace(FACT, (written, source: string) => factIn(world, source) ?? written)
    .replace(RESOURCE, (written, selector: string) => findResources(world, selector)?.primitives[0]?.id ?? written);
  const text = await respell(withoutIdleOptions(filled, world), world.tools);
  return recover(MistakeError, null, () => ({ machine: withMachines(command.machine, world), text }));
}

function factIn(world: World, source: string): string | undefined {
  return recover(PredicateError, undefined, () =>
    String(plainValue(compileFormula(source).evaluate(worldFacts(world), world))),
  );
}

/** Types a command in a copy. Null if it can't be typed. */
async function typedIn(world: World, { machine, text }: Command) {
  const sandbox = new Sandbox(world);
  try {
    return { ...(await sandbox.type({ machine, command: text })), after: sandbox.world };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}

export const succeeds = async (world: World, command: Command): Promise<boolean> =>
  (await typedIn(world, command))?.status === 0;

/** Whether a command succeeds, shows something, and changes no more than waiting for as long would. */
export async function onlyLooks(world: World, command: Command): Promise<boolean> {
  const typed = await typedIn(world, command);
  if (typed?.status !== 0 || typed.stdout === '') return false;

  const idle = new Sandbox(world);
  await idle.wait(typed.after.now - world.now);
  return !worldsDiffer(idle.world, typed.after, command.text);
}
