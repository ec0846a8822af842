import { EARLIER_SANDBOX, isClusterId } from '../../../engine/clusters/cluster';
import type { PublicView } from '../../../engine/view';
import { browserStorage, SCREEN_PREFIX } from '../state/browser-storage';

/** The keys of the screens, one a line, the latest first. */
const ORDER_KEY = 'quorate.screen-order';
/** About a fifth of what a browser allows a site. */
const CHARACTERS_MAX = 1_000_000;
/** Clusters have room of their own, so that a week of drills doesn't push their screens out. */
const CLUSTER_CHARACTERS_MAX = 600_000;

/** The id of the lab or cluster whose screens a view shows. Null for an embedded cluster, whose screens aren't kept. */
export const screenOwner = ({ labId, cluster }: PublicView): string | null => labId ?? cluster?.id ?? null;

const prefixOf = (lab: string | null) => `${SCREEN_PREFIX}${lab ?? ''}/`;
/** Releases before 0.6.0 stored the open lab's screens without its id. */
const unnamedKey = (machine: string) => SCREEN_PREFIX + machine;

/** Each drawn drill or task is a new lab, so screens would pile up. Those of earlier releases count as the oldest. */
function evictOldScreens(latest: string): void {
  const stored = browserStorage.keys(SCREEN_PREFIX);
  const known = browserStorage.read(ORDER_KEY)?.split('\n') ?? [];
  const kept: string[] = [];

  const room = { labs: CHARACTERS_MAX, clusters: CLUSTER_CHARACTERS_MAX };
  for (const key of new Set([latest, ...known, ...stored])) {
    const length = browserStorage.read(key)?.length ?? 0;
    const kind = isClusterId(key.slice(SCREEN_PREFIX.length)) ? 'clusters' : 'labs';
    room[kind] -= length;

    if (length > 0 && room[kind] >= 0) kept.push(key);
    else browserStorage.remove(key);
  }
  browserStorage.write(ORDER_KEY, kept.join('\n'));
}

/** The keys of the screens that a file has brought, until a terminal shows or replaces them. */
const added = new Set<string>();

/** Terminal screens saved across reloads, per lab or cluster. */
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
  /** Files the screens that earlier releases left: those of their one sandbox, and unnamed ones under what was resumed. */
  adopt(lab: string | null, machines: readonly string[]): void {
    const ofSandbox = screens.allOf('');
    screens.clear('');
    for (const [machine, screen] of Object.entries(ofSandbox)) screens.save(EARLIER_SANDBOX, machine, screen);

    for (const machine of machines) {
      const screen = browserStorage.read(unnamedKey(machine));
      if (!screen) continue;
      screens.save(lab, machine, screen);
      browserStorage.remove(unnamedKey(machine));
    }
  },
};
