import { expect } from 'vitest';
import { Sandbox } from '../../../../src/simulation/scripts/sandbox';
import type { World } from '../../../../src/world/world';

/** For tests: the world after some commands. Each line is `MACHINE# COMMAND`. */
export async function played(world: World, ...lines: string[]): Promise<World> {
  const sandbox = new Sandbox(world);
  for (const line of lines) {
    const [machine = '', command = ''] = line.split(/# (.*)/s);
    const { status, stderr } = await sandbox.type({ machine, command });
    expect(status, `${line}\n${stderr}`).toBe(0);
  }
  await sandbox.wait(30_000);
  return sandbox.world;
}
