import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { type Session, useSession } from '../../../shared/state/session';
import type { TerminalName } from '../../../shared/terminals/terminal-name';
import { machineNames } from '../machine-order';
import { useKeptTerminals } from './kept';

/** The machines of the standard world. Their tabs are shown before the engine has reported any. */
const COURSE_MACHINES = ['host', 'node1', 'node2', 'node3', 'node4'];

function machinesIn({ view }: Session): string[] {
  const known = machineNames(view);
  return known.length > 0 ? known : COURSE_MACHINES;
}

const terminalsOf = (machines: readonly string[], added: readonly TerminalName[]): TerminalName[] =>
  machines.flatMap((machine) => [
    { machine, number: 1 },
    ...added.filter((name) => name.machine === machine).sort((a, b) => a.number - b.number),
  ]);

/** The terminals of the open cluster, by machine and number. */
export const openTerminals = (): TerminalName[] =>
  terminalsOf(machinesIn(useSession.getState()), useKeptTerminals.getState().added);

export function useOpenTerminals(): TerminalName[] {
  const machines = useSession(useShallow(machinesIn));
  const added = useKeptTerminals((kept) => kept.added);
  return useMemo(() => terminalsOf(machines, added), [machines, added]);
}

export const terminalsOn = (machine: string): TerminalName[] =>
  openTerminals().filter((name) => name.machine === machine);

/** Gives a machine another terminal, with the lowest number that is free. */
export function addTerminal(machine: string): TerminalName {
  const taken = terminalsOn(machine).map(({ number }) => number);
  let number = 2;
  while (taken.includes(number)) number++;

  const name = { machine, number };
  useKeptTerminals.setState(({ added }) => ({ added: [...added, name] }));
  return name;
}
