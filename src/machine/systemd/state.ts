import { entryOf, setEntry } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { LoadedUnit, UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { profileOf } from '../distribution/profile';
import { systemdLog } from '../log';
import { UnitDefinition, unitType } from '../unitfile';
import { definitionOf, findUnitFile, readUnit } from '../unitload';
import { ignoredLines, refusedFor } from './verify';

/** Units that systemd makes itself; no file stands for them. */
const BUILTIN: Readonly<Record<string, string>> = {
  '-.mount': '[Unit]\nDescription=Root Mount\n',
  '-.slice': '[Unit]\nDescription=Root Slice\n',
  'system.slice': '[Unit]\nDescription=System Slice\n',
  'user.slice': '[Unit]\nDescription=User and Session Slice\n',
  'init.scope': '[Unit]\nDescription=System and Service Manager\n',
};

/** Names of the units that exist without a file. */
export const builtinUnits: readonly string[] = Object.keys(BUILTIN);

/** A unit at rest. */
export function idleState(world: World): UnitState {
  return {
    active: 'inactive',
    sub: 'dead',
    result: 'success',
    mainPid: 0,
    exitStatus: null,
    since: world.now,
    startedAt: null,
    restarts: 0,
    loaded: null,
    commands: [],
    controlPid: 0,
    activeSince: null,
    activeUntil: null,
    starts: [],
    phase: null,
    conditionMet: null,
  };
}

/** The real name of a unit: aliases resolved. */
export function realUnitName(machine: Machine, unit: string): string {
  if (entryOf(machine.units, unit) || entryOf(BUILTIN, unit)) return unit;
  return findUnitFile(machine, unit).name;
}

/** What systemd can say about whether a unit is there. */
export type LoadState = 'loaded' | 'not-found' | 'masked' | 'bad-setting';

export function loadStateOf(machine: Machine, unit: string): LoadState {
  if (entryOf(BUILTIN, unit)) return 'loaded';
  const found = findUnitFile(machine, unit);
  if (found.kind === 'masked') return 'masked';
  if (found.kind !== 'file' && !entryOf(machine.units, unit)?.loaded) return 'not-found';
  return refusedFor(unit, unitDefinition(machine, unit)) === null ? 'loaded' : 'bad-setting';
}

/** The unit's text that counts now: as it was loaded, else as it lies on the disk. */
export function loadedUnit(machine: Machine, unit: string): LoadedUnit | undefined {
  const kept = entryOf(machine.units, unit)?.loaded;
  if (kept) return kept;
  const builtin = entryOf(BUILTIN, unit);
  if (builtin) return { path: '', mtime: 0, texts: [builtin], dropIns: [] };
  return readUnit(machine, unit)?.loaded;
}

const EMPTY = new UnitDefinition([]);

/** Parsed settings of a unit; empty when there is no such unit. */
export function unitDefinition(machine: Machine, unit: string): UnitDefinition {
  const loaded = loadedUnit(machine, unit);
  return loaded ? definitionOf(loaded) : EMPTY;
}

/** The state of a unit, made and loaded when it isn't there yet. */
export function ensureState(world: World, machine: Machine, unit: string): UnitState {
  let state = entryOf(machine.units, unit);
  if (!state) {
    setEntry(machine.units, unit, idleState(world));
    state = entryOf(machine.units, unit) as UnitState;
  }
  if (!state.loaded) {
    state.loaded = loadedUnit(machine, unit) ?? null;
    if (state.loaded) complain(world, machine, unit, state.loaded);
  }
  return state;
}

/** Says what systemd can't make sense of in a unit that it has just read. */
function complain(world: World, machine: Machine, unit: string, loaded: LoadedUnit): void {
  for (const [at, text] of loaded.texts.entries()) {
    const path = [loaded.path, ...loaded.dropIns][at] ?? '';
    // Packages' own files are right.
    if (path === '' || path.startsWith(profileOf(machine).systemd.vendorUnitPath)) continue;
    for (const problem of ignoredLines(text)) unitLog(world, machine, unit, `${path}:${problem}`, 4);
  }
  const refused = refusedFor(unit, definitionOf(loaded));
  if (refused !== null) unitLog(world, machine, unit, `${unit}: ${refused}`, 3);
}

/** `Description=`, else the unit's name. */
export function descriptionOf(machine: Machine, unit: string): string {
  const text = unitDefinition(machine, unit).last('Unit', 'Description');
  return text === undefined ? unit : expandName(text, unit);
}

function expandName(text: string, unit: string): string {
  const at = unit.indexOf('@');
  const instance = at < 0 ? '' : unit.slice(at + 1, unit.lastIndexOf('.'));
  return text.replace(/%[iI]/g, instance).replace(/%n/g, unit).replace(/%%/g, '%');
}

/** How messages name a unit: by its description on CentOS, by both on Debian. */
export function statusName(machine: Machine, unit: string): string {
  const description = descriptionOf(machine, unit);
  if (profileOf(machine).systemd.statusUnitFormat === 'description' || description === unit) return description;
  return `${unit} - ${description}`;
}

/** Moves a unit to a state, with the times that follow from it. */
export function setActive(
  world: World,
  machine: Machine,
  unit: string,
  active: UnitState['active'],
  sub: string,
): void {
  const state = ensureState(world, machine, unit);
  if (state.active !== active) {
    state.since = world.now;
    if (active === 'active' && state.active !== 'reloading') {
      state.activeSince = world.now;
      state.activeUntil = null;
    }
    if (state.active === 'active' && active !== 'reloading') state.activeUntil = world.now;
  }
  state.active = active;
  state.sub = sub;
}

/** Whether a unit counts as up for its dependents. */
export function isUp(state: UnitState | undefined): boolean {
  return state !== undefined && (state.active === 'active' || state.active === 'reloading');
}

/** A journal line of systemd about a unit. */
export function unitLog(world: World, machine: Machine, unit: string, message: string, priority = 6): void {
  systemdLog(world, machine, unit, message, priority);
}

export type ServiceType = 'simple' | 'exec' | 'forking' | 'oneshot' | 'dbus' | 'notify' | 'idle';

/** `Type=` of a service, with systemd's default. */
export function serviceType(definition: UnitDefinition): ServiceType {
  const type = definition.last('Service', 'Type');
  if (type !== undefined) return type as ServiceType;
  // A unit that was masked while it runs has no settings left.
  if (definition.sections.Service === undefined) return 'simple';
  return definition.all('Service', 'ExecStart').length === 0 ? 'oneshot' : 'simple';
}

/** The sub-state that a unit type shows when it is up. */
export function upSubState(unit: string): string {
  switch (unitType(unit)) {
    case 'socket':
      return 'listening';
    case 'timer':
    case 'path':
      return 'waiting';
    case 'mount':
      return 'mounted';
    case 'device':
      return 'plugged';
    case 'scope':
      return 'running';
    default:
      return 'active';
  }
}
