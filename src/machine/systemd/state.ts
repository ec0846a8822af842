import { fieldsOf, peek } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { LoadedUnit, UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { profileOf } from '../distribution/profile';
import { systemdLog } from '../log';
import { devicePathOf, UnitDefinition, unitType } from '../unitfile';
import { definitionOf, findUnitFile, readUnit, type SearchPath, searchPathOf } from '../unitload';
import { badSettingError, ignoredLines } from './verify';

/** The units that systemd creates internally, without a unit file. */
const BUILTIN: Readonly<Record<string, string>> = {
  '-.mount': '[Unit]\nDescription=Root Mount\n',
  '-.slice': '[Unit]\nDescription=Root Slice\n',
  'system.slice': '[Unit]\nDescription=System Slice\n',
  'user.slice': '[Unit]\nDescription=User and Session Slice\n',
  'init.scope': '[Unit]\nDescription=System and Service Manager\n',
};

/** Names of the units that exist without a file. */
export const builtinUnits: readonly string[] = Object.keys(BUILTIN);

/** The text of a unit without a file. Any device has one, whether it is there or not. */
const builtinText = (unit: string) =>
  unitType(unit) === 'device'
    ? `[Unit]\nDescription=${devicePathOf(unit).replaceAll('%', '%%')}\n`
    : entryOf(BUILTIN, unit);

/** Returns the initial state of an inactive unit. */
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

/** The units that have a state. Enumerating a draft's keys would ask its proxy about each. */
export const unitNames = (machine: Machine): string[] => Object.keys(fieldsOf(peek(machine, 'units')));

/** A unit's state, read-only and without making a draft of it. */
export const peekUnit = (machine: Machine, unit: string): UnitState | undefined => peek(peek(machine, 'units'), unit);

/** The real name of a unit: aliases resolved. */
export function realUnitName(machine: Machine, unit: string): string {
  if (entryOf(machine.units, unit) || builtinText(unit)) return unit;
  return findUnitFile(machine, unit).name;
}

/** A unit's load state, as `systemctl status` shows it. */
export type LoadState = 'loaded' | 'not-found' | 'masked' | 'bad-setting';

export function loadStateOf(machine: Machine, unit: string): LoadState {
  if (builtinText(unit)) return 'loaded';
  const search = searchPathOf(machine);
  const found = findUnitFile(machine, unit, search);
  if (found.kind === 'masked') return 'masked';
  if (found.kind !== 'file' && !entryOf(machine.units, unit)?.loaded) return 'not-found';
  return badSettingError(unit, unitDefinition(machine, unit, search)) === null ? 'loaded' : 'bad-setting';
}

/** Returns a unit's text as systemd loaded it, or from disk if the unit is not loaded. */
export function loadedUnit(machine: Machine, unit: string, search?: SearchPath): LoadedUnit | undefined {
  const kept = entryOf(machine.units, unit)?.loaded;
  if (kept) return kept;
  const builtin = builtinText(unit);
  if (builtin) return { path: '', mtime: 0, texts: [builtin], dropIns: [] };
  return readUnit(machine, unit, search)?.loaded;
}

const EMPTY = new UnitDefinition([]);

/** Parsed settings of a unit; empty when there is no such unit. */
export function unitDefinition(machine: Machine, unit: string, search?: SearchPath): UnitDefinition {
  const state = peekUnit(machine, unit);
  const loaded = (state && peek(state, 'loaded')) ?? loadedUnit(machine, unit, search);
  return loaded ? definitionOf(loaded) : EMPTY;
}

/** Returns a unit's state, creating it and loading the unit file if necessary. */
export function ensureState(world: World, machine: Machine, unit: string): UnitState {
  let state = entryOf(machine.units, unit);
  if (!state) {
    setEntry(machine.units, unit, idleState(world));
    state = entryOf(machine.units, unit) as UnitState;
  }
  if (!state.loaded) {
    state.loaded = loadedUnit(machine, unit) ?? null;
    if (state.loaded) logLoadProblems(world, machine, unit, state.loaded);
  }
  return state;
}

/** Logs the ignored lines and invalid settings of a unit that has just been loaded. */
function logLoadProblems(world: World, machine: Machine, unit: string, loaded: LoadedUnit): void {
  for (const [at, text] of loaded.texts.entries()) {
    const path = [loaded.path, ...loaded.dropIns][at] ?? '';
    // Packaged unit files are assumed to be valid.
    if (path === '' || path.startsWith(profileOf(machine).systemd.vendorUnitPath)) continue;
    for (const problem of ignoredLines(text)) unitLog(world, machine, unit, `${path}:${problem}`, 4);
  }
  const refused = badSettingError(unit, definitionOf(loaded));
  if (refused !== null) unitLog(world, machine, unit, `${unit}: ${refused}`, 3);
}

/** Returns a unit's `Description=`, or its name if it has none. */
export function descriptionOf(machine: Machine, unit: string): string {
  const text = unitDefinition(machine, unit).last('Unit', 'Description');
  return text === undefined ? unit : expandName(text, unit);
}

function expandName(text: string, unit: string): string {
  const at = unit.indexOf('@');
  const instance = at < 0 ? '' : unit.slice(at + 1, unit.lastIndexOf('.'));
  return text.replace(/%[iI]/g, instance).replace(/%n/g, unit).replace(/%%/g, '%');
}

/**
 * Returns the label that systemd's messages use for a unit: its description on CentOS, its name and description on
 * Debian.
 */
export function statusName(machine: Machine, unit: string): string {
  const description = descriptionOf(machine, unit);
  if (profileOf(machine).systemd.statusUnitFormat === 'description' || description === unit) return description;
  return `${unit} - ${description}`;
}

/** Sets a unit's active state and sub-state, and updates its timestamps. */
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
