import { create } from 'zustand';
import { entryOf } from '../../../../kernel/records';
import { onActivityEnd } from '../../../shared/state/activity';
import { useSession } from '../../../shared/state/session';
import { usedNumber } from '../../../shared/terminals/last-used';
import { existingTerminal, terminalOf } from '../../../shared/terminals/pool';
import { type TerminalName, terminalKey } from '../../../shared/terminals/terminal-name';
import { useKeptTerminals } from './kept';
import { addTerminal, openTerminals, terminalsOn } from './open';

/** Type on several: the terminals that get the same keys. It is never on unless all of them are shown. */

interface Several {
  /** Empty while it is off. */
  readonly terminals: readonly TerminalName[];
  readonly isChoosing: boolean;
  /** The machines that were chosen last, which are offered again. */
  readonly chosen: readonly string[];
}

export const useSeveral = create<Several>()(() => ({ terminals: [], isChoosing: false, chosen: [] }));

const has = (names: readonly TerminalName[], name: TerminalName) => names.map(terminalKey).includes(terminalKey(name));

export const isAmongSeveral = (name: TerminalName): boolean => has(useSeveral.getState().terminals, name);

export const useIsAmongSeveral = (name: TerminalName): boolean => useSeveral(({ terminals }) => has(terminals, name));

/** A watcher, an editor or a login to another machine must not get the keys, so its machine opens another terminal. */
function idleTerminalOn(machine: string): TerminalName {
  const names = [{ machine, number: usedNumber(machine) }, ...terminalsOn(machine)];
  return names.find(({ number }) => !existingTerminal(machine, number)?.isBusy) ?? addTerminal(machine);
}

export function startSeveral(machines: readonly string[]): void {
  const terminals = machines.map(idleTerminalOn);
  const group = terminals.map(({ machine, number }) => terminalOf(machine, number));
  for (const terminal of group) {
    terminal.reopen();
    // A half-typed line would make the same keys a different command there.
    terminal.cancelTyping();
    terminal.typist.eraseLine();
    terminal.group = group;
  }
  useSeveral.setState({ terminals, isChoosing: false, chosen: machines });
}

export function stopSeveral(): void {
  for (const { machine, number } of useSeveral.getState().terminals) terminalOf(machine, number).group = null;
  useSeveral.setState({ terminals: [], isChoosing: false });
}

/** The machines that can be chosen. */
export function candidates(): string[] {
  const { machines, locked } = useSession.getState().view;
  const isLocked = (machine: string) => locked.includes('host') && entryOf(machines, machine)?.kind === 'hypervisor';
  return openTerminals().flatMap(({ machine, number }) => (number === 1 && !isLocked(machine) ? machine : []));
}

/** The last choice, or else the cluster's nodes, or else all guests. */
export function suggestedMachines(): string[] {
  const { machines } = useSession.getState().view;
  const guests = candidates().filter((name) => entryOf(machines, name)?.kind === 'guest');
  const chosen = candidates().filter((name) => useSeveral.getState().chosen.includes(name));
  const nodes = guests.filter((name) => entryOf(machines, name)?.cluster);
  return [chosen, nodes].find(({ length }) => length > 1) ?? guests;
}

function stopIfIncomplete(): void {
  const { terminals } = useSeveral.getState();
  if (terminals.length === 0) return;
  const isInCopy = useSession.getState().view.playback?.isDebugging;
  if (isInCopy || !terminals.every((name) => has(openTerminals(), name))) stopSeveral();
}

useSession.subscribe(({ view }, before) => view !== before.view && stopIfIncomplete());
useKeptTerminals.subscribe(stopIfIncomplete);
onActivityEnd(() => {
  stopSeveral();
  useSeveral.setState({ chosen: [] });
});
