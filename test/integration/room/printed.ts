import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

/** What a command prints in a copy of a world. */
export async function printed(world: World, machine: string, command: string): Promise<string> {
  const { stdout, stderr } = await new Sandbox(world).type({ machine, command });
  return stdout + stderr;
}
