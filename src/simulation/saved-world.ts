import { recover } from '../kernel/expected-errors';
import { entryOf } from '../kernel/records';
import { RELEASE, UNVERSIONED_RELEASE } from '../kernel/release';
import { isKnownDistribution } from '../machine/distribution/profile';
import type { World } from '../world/world';
import { fromFormat2 } from './migration/format-2';
import { migrateWorld } from './migration/migrate-world';
import { isRecord } from './validation/shape';

/** Version of the world's shape that this program reads and writes. */
const FORMAT = 3;
/** Two releases called themselves 0.1.0. This stands for the first, which wrote format 2. */
const FIRST_RELEASE = '0.0.0';

/** Why a world is refused; the page has a sentence for each. */
export type WorldDefect = 'unreadable' | 'kind' | 'size' | 'format' | 'shape' | 'time' | 'lab' | 'run';

/** Saved text that is not a usable world. The message names the place. */
export class SavedWorldError extends Error {
  constructor(
    readonly defect: WorldDefect,
    message: string,
  ) {
    super(message);
  }
}

type Kind = 'number' | 'text' | 'list' | 'record';

/**
 * What every world of this format has, from its first release on. Parts that came later may be absent; what is missing of these would
 * only be noticed when something needs it.
 */
const WORLD = {
  number: 'now epoch sequence',
  text: 'name',
  list: 'random queue history faults',
  record: 'machines networks',
};
const MACHINE = {
  number: 'bootMs boot bootedAt nextJob nextPid cpus memoryMib',
  text: 'name kind distribution virtualization kernel power bootId machineId hostname',
  list: 'jobs logins log snapshots',
  record: 'root network units jobResults processes packages',
};
const MACHINE_NETWORK = { list: 'nics routes sockets', record: 'activeConnections' };
const NETWORK = { text: 'name bridge' };
const NIC = { text: 'name mac', list: 'addresses' };
const EVENT = { number: 'time sequence', text: 'type' };
const DEVICE = { text: 'name type', number: 'major minor size', list: 'below links', record: 'backing' };
const PACKAGE = { text: 'name version architecture repository' };

/** Reads a saved world and checks its main parts; `validateWorld` checks the rest. Throws SavedWorldError. */
export function parseWorld(text: string, update?: (stored: Record<string, unknown>) => unknown): World {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) throw new SavedWorldError('unreadable', `it isn't JSON: ${error.message}`);
    throw error;
  }
  if (update && isRecord(value)) value = update(value);
  if (!isRecord(value) || value.format === undefined) throw new SavedWorldError('unreadable', 'it holds no world');
  // Results, lectures and gradebooks name their kind, and number their formats separately.
  if (typeof value.quorate === 'string') throw new SavedWorldError('kind', `it is a ${value.quorate} file`);
  if (value.format !== FORMAT && value.format !== 2)
    throw new SavedWorldError('format', `its format is ${String(value.format)}, this program reads 2 and ${FORMAT}`);
  check(value, WORLD, 'the world');
  for (const [at, event] of (value.queue as unknown[]).entries()) check(event, EVENT, `pending event ${at}`);
  for (const [name, network] of entries(value.networks)) check(network, NETWORK, `network ${name}`);
  for (const [name, machine] of entries(value.machines)) checkMachine(machine, `machine ${name}`);
  // These describe the file; they are no part of the simulated state.
  const { release, backup: _backup, ...world } = value;
  if (world.format === 2) return migrated(fromFormat2(world), FIRST_RELEASE);
  // `Simulation.save` names no release either, but its worlds have what 0.3.0 added.
  const unnamed = world.buildDefaults ? RELEASE : UNVERSIONED_RELEASE;
  return migrated(world as unknown as World, typeof release === 'string' ? release : unnamed);
}

function migrated(world: World, release: string): World {
  // Migration reads deeper than the quick check. `validateWorld` names what is damaged there.
  return recover(TypeError, world, () => migrateWorld(world, release));
}

function checkMachine(machine: unknown, name: string): void {
  check(machine, MACHINE, name);
  if (!isKnownDistribution((machine as Record<string, unknown>).distribution))
    throw new SavedWorldError('shape', `${name} has an unknown distribution`);
  const { root, network, packages } = machine as Record<'root' | 'network' | 'packages', Record<string, unknown>>;
  check(network, MACHINE_NETWORK, `the network of ${name}`);
  for (const nic of network.nics as unknown[]) check(nic, NIC, `a NIC of ${name}`);
  for (const [key, installed] of entries(packages)) check(installed, PACKAGE, `package ${key} of ${name}`);
  checkTree(root, name, '/');
  const { volumes = {}, devices = {} } = machine as Record<string, unknown>;
  if (!isRecord(volumes) || !isRecord(devices)) throw new SavedWorldError('shape', `the disks of ${name} are damaged`);
  for (const [key, device] of entries(devices)) check(device, DEVICE, `device ${key} of ${name}`);
  for (const [key, volume] of entries(volumes)) checkTree(isRecord(volume) && volume.root, `${key} of ${name}`, '/');
}

function checkTree(inode: unknown, machine: string, path: string): void {
  const { kind, entries: inside } = isRecord(inode) ? inode : {};
  if (typeof kind !== 'string' || (kind === 'directory') !== isRecord(inside)) {
    throw new SavedWorldError('shape', `${path} of ${machine} is damaged`);
  }
  if (kind === 'directory') for (const [name, each] of entries(inside)) checkTree(each, machine, `${path}${name}/`);
}

function check(value: unknown, shape: Partial<Record<Kind, string>>, whose: string): void {
  if (!isRecord(value)) throw new SavedWorldError('shape', `${whose} is damaged`);
  for (const [kind, names] of Object.entries(shape)) {
    for (const name of names.split(' ')) {
      if (kindOf(entryOf(value, name)) !== kind) throw new SavedWorldError('shape', `${whose} has no "${name}"`);
    }
  }
}

function kindOf(value: unknown): Kind | null {
  if (typeof value === 'string') return 'text';
  if (Array.isArray(value)) return 'list';
  if (isRecord(value)) return 'record';
  return Number.isFinite(value) ? 'number' : null;
}

const entries = (value: unknown): [string, unknown][] => Object.entries(value as Record<string, unknown>);
