import { browserStorage } from '../state/browser-storage';

/** Where a machine's screen is kept: that of the lab that is open, and those of others. */
const keyOf = (machine: string, lab: string | null | undefined) =>
  lab === undefined ? `quorate.screen.${machine}` : `quorate.screen.${lab ?? ''}/${machine}`;

/** Screens outlive the page, and each lab has its own. `lab` undefined: the one that is open. */
export const screens = {
  keep: (machine: string, screen: string, lab?: string | null) => browserStorage.write(keyOf(machine, lab), screen),
  find: (machine: string, lab?: string | null) => browserStorage.read(keyOf(machine, lab)) || null,
};
