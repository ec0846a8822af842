import type { CodeLoader } from '../kernel/runtime';
import { INSTALLER } from '../machine/packages/installer';
import type { ServiceEntry } from '../programs/kit/family';
import type { Commands } from '../shell/table';
import type { InstalledPackage, Machine } from '../world/machine';
import { joinServices } from './services';

/** What was loaded and joined. Code is shared by all simulations. */
const joined = new Set<ServiceEntry>();

/** Sets of packages whose daemons are all there. */
const served = new WeakSet<Record<string, InstalledPackage>>();

let hasBase = false;

/** Whether a machine only stands there, as those of a new world do until the first command. */
const isIdle = ({ power, jobs, devices, volumes }: Machine) =>
  power === 'running' && jobs.length === 0 && !devices && !volumes;

let loading: Promise<void> | null = null;

/**
 * What is installed in a world decides what is loaded: the daemons of a fresh installation are there from the beginning, those
 * of everything else come with the first machine that has it. Machines' sets of packages are values: each is looked at once, so
 * the question costs next to nothing after every event.
 */
export const familyLoader: CodeLoader = {
  missing(world) {
    if (loading) return loading;
    for (const name in world.machines) {
      const machine = world.machines[name] as Machine;
      const { packages } = machine;
      if (!served.has(packages) && Object.values(packages).every(({ repository }) => repository === INSTALLER))
        served.add(packages);
      if (served.has(packages) && (hasBase || isIdle(machine))) continue;
      loading = load(Object.values(world.machines)).finally(() => {
        loading = null;
      });
      return loading;
    }
    return null;
  },
};

async function load(machines: readonly Machine[]): Promise<void> {
  const drivers = import('./drivers');
  const { families } = await import('../programs/families');
  const installed = machines.map(({ packages }) => packages);
  const isNeeded = (entry: ServiceEntry) =>
    !joined.has(entry) &&
    (entry.packages.length === 0 ||
      entry.packages.some((name) => installed.some((packages) => packages[name] !== undefined)));
  const arriving = families.flatMap(({ name, services = [] }) =>
    services.filter(isNeeded).map((entry) => ({ name, entry, module: entry.load() })),
  );
  const { joinDrivers } = await drivers;
  for (const { name, entry, module } of arriving) {
    const { services } = await module;
    if (joined.has(entry)) continue;
    joined.add(entry);
    joinServices(name, services);
    joinDrivers(services);
  }
  hasBase = true;
  for (const packages of installed) served.add(packages);
}

/** Every command of every family. */
export async function allCommands(): Promise<Commands> {
  if (!hasBase) await load([]);
  const { families } = await import('../programs/families');
  return {
    programs: Object.assign({}, ...families.map(({ programs }) => programs)),
    completions: Object.assign({}, ...families.map(({ completions }) => completions)),
  };
}
