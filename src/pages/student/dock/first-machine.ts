import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { onActivityEnd } from '../../shared/state/activity';
import { FIRST_TERMINAL } from '../../shared/state/engine';
import { isCarriedOn } from '../../shared/state/entry';
import { sessionActions, useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import { isBrowserInFront } from './layout';
import { machineNames } from './machine-order';
import { revealMachine } from './terminals/actions';

/** The lab's own choice, unless that machine is down, as it may be in a drill. */
export function firstMachineOf({ lab, machines }: PublicView): string | undefined {
  const guests = machineNames({ machines }).filter((name) => entryOf(machines, name)?.kind === 'guest');
  const nodes = guests.filter((name) => entryOf(machines, name)?.cluster);
  const names = [...(lab?.machines ?? []), FIRST_TERMINAL.machine, ...nodes, ...guests, ...Object.keys(machines)];
  const known = names.flatMap((name) => entryOf(machines, name) ?? []);
  const [first] = known;
  if (first?.power === 'running') return first.name;
  return (known.find(({ kind, power }) => kind === 'guest' && power === 'running') ?? first)?.name;
}

/** Opens each activity with other machines on its own first one. The focus follows only if a terminal had it. */
export function startOnFirstMachine(): void {
  let isDue = false;
  onActivityEnd(() => {
    isDue = !isCarriedOn();
  });
  useSession.subscribe(({ entering, view }) => {
    if (!isDue || entering) return;
    isDue = false;
    const machine = firstMachineOf(view);
    if (machine === undefined) return;
    const focused = document.activeElement;
    const left = focused?.closest<HTMLElement>('.terminal-panel')?.dataset.machine;
    const movesFocus = left !== undefined && left !== machine;
    if (movesFocus && focused instanceof HTMLElement) focused.blur();
    sessionActions.activateMachine(machine);
    if (isBrowserInFront()) return;
    revealMachine(machine);
    if (movesFocus) terminalOf(machine).focus();
  });
}
