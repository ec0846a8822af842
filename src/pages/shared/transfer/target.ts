import { terminalOf } from '../terminals/pool';

interface Target {
  readonly id: number;
  focus(): void;
}

/** By machine, the terminals that are shown in place of the user's own while a copy is debugged. */
export const copyTerminals = new Map<string, Target>();

/** The terminal whose shell receives a machine's uploads. */
export const targetOf = (machine: string): Target => copyTerminals.get(machine) ?? terminalOf(machine);
