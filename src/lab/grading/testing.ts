import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { Lab, LabPromise } from '../format/model';
import { readLab } from '../format/read-lab';

/** A lab with these fields of `lab.yaml`. Its goals are called g0, g1 and so on. */
export function tinyLab(goals: readonly object[] = [{ succeeds: 'node1# true' }], fields: object = {}): Lab {
  const file = {
    id: 'tiny',
    title: 'T',
    world: 'ready',
    machines: ['node1'],
    goals: goals.map((goal, at) => ({ id: `g${at}`, text: 'G', ...goal })),
    ...fields,
  };
  return readLab(null, { 'lab.yaml': JSON.stringify(file), 'en.md': 'a', 'solution.sh': 'node1# true\n' });
}

export const promiseOf = (fields: object, goals?: readonly object[]): LabPromise =>
  tinyLab(goals, { promises: [{ under: ['power-off'], ...fields }] }).exam[0]?.promise as LabPromise;

export const condition = (holds: string | boolean, otherwise = 'No.') => ({ holds: String(holds), otherwise });

export const withProgress = (world: World, progress: Partial<World['lab']>): World => ({
  ...world,
  lab: { id: 'tiny', reached: {}, ...progress },
});

/** The world after a command, which must succeed. */
export async function typed(world: World, command: string, machine = 'node1'): Promise<World> {
  const sandbox = new Sandbox(world);
  const { status, stderr } = await sandbox.type({ machine, command });
  if (status !== 0) throw new Error(`${command}: ${stderr}`);
  return sandbox.world;
}

/** A command that runs another in the background after some seconds. */
export const later = (seconds: number, command: string): string =>
  `systemd-run --on-active=${seconds} --timer-property=AccuracySec=1s sh -c '${command}'`;
