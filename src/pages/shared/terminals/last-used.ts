import { create } from 'zustand';
import type { TerminalName } from './terminal-name';

/** For each machine, the number of the terminal that was used last. What is typed for the user goes there. */
const useLastUsed = create<ReadonlyMap<string, number>>()(() => new Map());

export const usedNumber = (machine: string): number => useLastUsed.getState().get(machine) ?? 1;

export const useUsedNumber = (machine: string): number => useLastUsed((numbers) => numbers.get(machine) ?? 1);

export function markUsed({ machine, number }: TerminalName): void {
  if (usedNumber(machine) !== number) useLastUsed.setState((numbers) => new Map(numbers).set(machine, number), true);
}
