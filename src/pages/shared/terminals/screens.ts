import { browserStorage } from '../state/browser-storage';

const prefixOf = (lab: string | null) => `quorate.screen.${lab ?? ''}/`;
/** Releases before 0.6.0 stored the open lab's screens without its id. */
const unnamedKey = (machine: string) => `quorate.screen.${machine}`;

/** Terminal screens saved across reloads, per lab. */
export const screens = {
  save: (lab: string | null, machine: string, screen: string) => browserStorage.write(prefixOf(lab) + machine, screen),
  load: (lab: string | null, machine: string) => browserStorage.read(prefixOf(lab) + machine) || null,
  clear: (lab: string | null) => browserStorage.removeAll(prefixOf(lab)),
  /** Files the screens that an earlier release left under the lab that was resumed. */
  adopt(lab: string | null, machines: readonly string[]): void {
    for (const machine of machines) {
      const screen = browserStorage.read(unnamedKey(machine));
      if (!screen) continue;
      screens.save(lab, machine, screen);
      browserStorage.write(unnamedKey(machine), '');
    }
  },
};
