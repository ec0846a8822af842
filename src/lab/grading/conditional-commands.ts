import { worldFacts } from '../../analysis/facts/world-facts';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { ConditionalCommand } from '../format/model';

/** The time that a command gets to take effect. */
const EFFECT_MS = 60_000;

/** A copy after those commands whose condition holds, or the same world if none does. Throws MistakeError. */
export async function afterCommands(commands: readonly ConditionalCommand[], world: World): Promise<World> {
  let sandbox: Sandbox | undefined;
  for (const { when, ...step } of commands) {
    const present = sandbox?.world ?? world;
    if (!holds(when, worldFacts(present), present)) continue;
    sandbox ??= new Sandbox(world);
    await sandbox.type(step);
    await sandbox.wait(EFFECT_MS);
  }
  return sandbox?.world ?? world;
}
