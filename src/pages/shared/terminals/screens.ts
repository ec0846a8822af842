import { browserStorage, SCREEN_PREFIX } from '../state/browser-storage';

/** The keys of the screens, one a line, the latest first. */
const ORDER_KEY = 'quorate.screen-order';
/** About a fifth of what a browser allows a site. */
const CHARACTERS_MAX = 1_000_000;

const prefixOf = (lab: string | null) => `${SCREEN_PREFIX}${lab ?? ''}/`;
/** Releases before 0.6.0 stored the open lab's screens without its id. */
const unnamedKey = (machine: string) => SCREEN_PREFIX + machine;

/** Each drawn drill or task is a new lab, so screens would pile up. Those of earlier releases count as the oldest. */
function evictOldScreens(latest: string): void {
  const stored = browserStorage.keys(SCREEN_PREFIX);
  const known = browserStorage.read(ORDER_KEY)?.split('\n') ?? [];
  const kept: string[] = [];

  let characters = 0;
  for (const key of new Set([latest, ...known, ...stored])) {
    const length = browserStorage.read(key)?.length ?? 0;
    characters += length;

    if (length > 0 && characters <= CHARACTERS_MAX) kept.push(key);
    else browserStorage.remove(key);
  }
  browserStorage.write(ORDER_KEY, kept.join('\n'));
}

/** The keys of the screens that a file has brought, until a terminal shows or replaces them. */
const added = new Set<string>();

/** Terminal screens saved across reloads, per lab. */
export const screens = {
  save(lab: string | null, machine: string, screen: string): void {
    const key = prefixOf(lab) + machine;
    added.delete(key);
    browserStorage.write(key, screen);
    evictOldScreens(key);
  },
  load: (lab: string | null, machine: string) => browserStorage.read(prefixOf(lab) + machine) || null,
  /** By machine. */
  allOf: (lab: string): Record<string, string> =>
    Object.fromEntries(
      browserStorage
        .keys(prefixOf(lab))
        .map((key) => [key.slice(prefixOf(lab).length), browserStorage.read(key) ?? '']),
    ),
  /** Takes a lab's screens from a file. */
  add(lab: string, byMachine: Readonly<Record<string, string>>, { replaces }: { replaces: boolean }): void {
    for (const [machine, screen] of Object.entries(byMachine)) {
      if (screen === '' || (!replaces && screens.load(lab, machine))) continue;
      screens.save(lab, machine, screen);
      added.add(prefixOf(lab) + machine);
    }
  },
  isAdded: (lab: string | null, machine: string) => added.has(prefixOf(lab) + machine),
  /** The screen that a file has brought, once. */
  takeAdded: (lab: string | null, machine: string) =>
    added.delete(prefixOf(lab) + machine) ? screens.load(lab, machine) : null,
  clear: (lab: string | null) => browserStorage.removeAll(prefixOf(lab)),
  /** The labs that have a screen. */
  labs: (): string[] =>
    browserStorage.keys(SCREEN_PREFIX).map((key) => key.slice(SCREEN_PREFIX.length, key.lastIndexOf('/'))),
  /** Files the screens that an earlier release left under the lab that was resumed. */
  adopt(lab: string | null, machines: readonly string[]): void {
    for (const machine of machines) {
      const screen = browserStorage.read(unnamedKey(machine));
      if (!screen) continue;
      screens.save(lab, machine, screen);
      browserStorage.remove(unnamedKey(machine));
    }
  },
};
