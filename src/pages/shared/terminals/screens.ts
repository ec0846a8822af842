import { browserStorage } from '../state/browser-storage';

/** The open lab's screens use a key without a lab id. Screens of other labs include theirs. */
const keyOf = (machine: string, lab: string | null | undefined) =>
  lab === undefined ? `quorate.screen.${machine}` : `quorate.screen.${lab ?? ''}/${machine}`;

/** Terminal screens saved across reloads, per lab. An undefined `lab` means the open one. */
export const screens = {
  save: (machine: string, screen: string, lab?: string | null) => browserStorage.write(keyOf(machine, lab), screen),
  load: (machine: string, lab?: string | null) => browserStorage.read(keyOf(machine, lab)) || null,
};
