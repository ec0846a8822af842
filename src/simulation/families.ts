import { entryOf } from '../kernel/records';
import type { CodeLoader } from '../kernel/runtime';
import { INSTALLER } from '../machine/packages/installer';
import { missingRelease } from '../pacemaker/release/profile';
import type { ServiceEntry } from '../programs/kit/family';
import type { Commands } from '../shell/table';
import type { InstalledPackage, Machine } from '../world/machine';
import type { World } from '../world/world';
import { registerFamily } from './services';

/** Service entries that are loaded and registered. All simulations share them. */
const joined = new Set<ServiceEntry>();

/** Package sets whose services are all loaded. */
const served = new WeakSet<Record<string, InstalledPackage>>();

let hasBase = false;

/** Whether a machine needs no further code yet, as in a new world before the first command. */
const isIdle = ({ power, jobs, devices, volumes }: Machine) =>
  power === 'running' && jobs.length === 0 && !devices && !volumes;

/** The machines that were last found to lack nothing. The runtime asks several times about each world. */
let complete: World['machines'] | undefined;

let loading: Promise<void> | null = null;

/**
 * Loads the services of the packages installed in a world. Those of a base installation are always present. Package
 * sets are immutable and each is checked once, so this is cheap enough to call after every event.
 */
export const familyLoader: CodeLoader = {
  missing(world) {
    if (loading) return loading;
    const release = missingRelease(world);
    if (release) return release.then(() => familyLoader.missing(world) ?? undefined);
    if (world.machines === complete) return null;
    for (const name in world.machines) {
      const machine = entryOf(world.machines, name) as Machine;
      const { packages } = machine;
      if (!served.has(packages) && Object.values(packages).every(({ repository }) => repository === INSTALLER))
        served.add(packages);
      if (served.has(packages) && (hasBase || isIdle(machine))) continue;
      loading = load(Object.values(world.machines)).finally(() => {
        loading = null;
      });
      return loading;
    }
    complete = world.machines;
    return null;
  },
};

async function load(machines: readonly Machine[]): Promise<void> {
  const drivers = import('./drivers');
  const { families } = await import('../programs/families');
  const installed = machines.map(({ packages }) => packages);
  const isNeeded = (entry: ServiceEntry) =>
    !joined.has(entry) &&
    (entry.isNeededOn
      ? machines.some(entry.isNeededOn)
      : entry.packages.length === 0 ||
        entry.packages.some((name) => installed.some((packages) => entryOf(packages, name) !== undefined)));
  const arriving = families.flatMap(({ name, services = [] }) =>
    services.filter(isNeeded).map((entry) => ({ name, entry, module: entry.load() })),
  );
  const { registerDrivers } = await drivers;
  for (const { name, entry, module } of arriving) {
    const { services } = await module;
    if (joined.has(entry)) continue;
    joined.add(entry);
    registerFamily(name, services);
    registerDrivers(services);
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
