import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { UnitState } from '../../world/unit';
import { behaviourOf, type ServiceBehaviour } from '../service';
import type { UnitDefinition } from '../unitfile';
import { packagedDefinition } from '../unitload';
import { type ExecCommand, execCommands } from './commandline';
import { unitDefinition } from './state';

/** The lists of commands that a service runs beside its main process, and its state meanwhile. */
export const STAGES = {
  ExecCondition: ['activating', 'condition'],
  ExecStartPre: ['activating', 'start-pre'],
  ExecStartPost: ['activating', 'start-post'],
  ExecReload: ['reloading', 'reload'],
  ExecStop: ['deactivating', 'stop'],
  ExecStopPost: ['deactivating', 'stop-post'],
} as const satisfies Record<string, readonly [UnitState['active'], string]>;

export type Stage = keyof typeof STAGES;

export function isStage(setting: string): setting is Stage {
  return Object.hasOwn(STAGES, setting);
}

/** The program that a definition's main process runs, as written. */
function programOf(definition: UnitDefinition | undefined): string | undefined {
  return /^[-@:+!]*(\S+)/.exec(definition?.last('Service', 'ExecStart') ?? '')?.[1];
}

/** Whether a unit runs another program than the one that its package has it run, or comes from no package. */
export function hasOwnCommand(machine: Machine, unit: string): boolean {
  return programOf(unitDefinition(machine, unit)) !== programOf(packagedDefinition(machine, unit));
}

/** What stands for a unit's main process in the simulation, if anything does. */
export function behaviourFor(machine: Machine, unit: string): ServiceBehaviour | undefined {
  const behaviour = behaviourOf(unit);
  return entryOf(machine.units, unit)?.ownCommand || behaviour?.isFor?.(machine) === false ? undefined : behaviour;
}

/** The commands of a stage. A simulated daemon does itself what its package has listed. */
export function stageCommands(machine: Machine, unit: string, stage: Stage): ExecCommand[] {
  const commands = execCommands(machine, unit, unitDefinition(machine, unit), stage);
  if (commands.length === 0 || !behaviourFor(machine, unit)) return commands;
  const packaged = packagedDefinition(machine, unit)?.all('Service', stage) ?? [];
  return commands.filter(({ line }) => !packaged.includes(line));
}

/** Whether a unit can be reloaded: `ExecReload=`, or its daemon knows how. */
export function canReload(machine: Machine, unit: string): boolean {
  return (
    unitDefinition(machine, unit).all('Service', 'ExecReload').length > 0 ||
    behaviourFor(machine, unit)?.reload !== undefined
  );
}
