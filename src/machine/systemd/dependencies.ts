import { entryOf } from '../../kernel/records';
import type { Directory } from '../../world/file';
import type { Machine } from '../../world/machine';
import { escapePath, expandSpecifiers, templateOf, UnitDefinition, unitType } from '../unitfile';
import {
  ADMINISTRATOR_PATH,
  definitionOf,
  findUnitFile,
  linkedUnits,
  readUnit,
  type SearchPath,
  searchPathOf,
} from '../unitload';
import { unitNames } from './state';

/** Kinds of dependency that a unit file names. */
export type DependencyKind =
  | 'Requires'
  | 'Requisite'
  | 'Wants'
  | 'BindsTo'
  | 'PartOf'
  | 'Upholds'
  | 'Conflicts'
  | 'Before'
  | 'After'
  | 'OnFailure'
  | 'OnSuccess'
  | 'PropagatesReloadTo'
  | 'Triggers';

/**
 * The dependencies between a machine's units, cached until the unit directories change. They are read from disk rather
 * than from systemd's loaded units, since enabling a unit reloads it anyway.
 */
export class UnitGraph {
  readonly #known = new Map<string, Map<DependencyKind, readonly string[]>>();
  readonly #order = new Map<string, Map<string, boolean>>();
  readonly #definitions = new Map<string, UnitDefinition>();
  readonly #realNames = new Map<string, string>();
  readonly #search: SearchPath;

  constructor(search: SearchPath) {
    this.#search = search;
  }

  /**
   * Returns a unit's dependencies of one kind: first those in its file, then those from links, then those implied by
   * its type.
   */
  dependencies(machine: Machine, unit: string, kind: DependencyKind): readonly string[] {
    const known = this.#known.get(unit)?.get(kind);
    if (known) return known;
    const definition = this.#definition(machine, unit);
    const names = definition.words('Unit', kind).map((word) => expandSpecifiers(word, unit, machine.hostname));
    if (kind === 'Wants') names.push(...links(machine, unit, 'wants', this.#search));
    if (kind === 'Requires') names.push(...links(machine, unit, 'requires', this.#search));
    if (kind === 'Requires' || kind === 'After') names.push(...this.#neededMounts(machine, unit));
    names.push(...this.#implied(machine, unit, kind));
    const real = names.map((name) => this.#realName(machine, name));
    const result = [...new Set(real)].filter((name) => name !== unit);
    this.#known.set(unit, (this.#known.get(unit) ?? new Map()).set(kind, result));
    return result;
  }

  /** Whether `first` is ordered before `second`. */
  isBefore(machine: Machine, first: string, second: string): boolean {
    const known = this.#order.get(second)?.get(first);
    if (known !== undefined) return known;
    const isBefore =
      this.dependencies(machine, second, 'After').includes(first) ||
      this.dependencies(machine, first, 'Before').includes(second);
    this.#order.set(second, (this.#order.get(second) ?? new Map()).set(first, isBefore));
    return isBefore;
  }

  #definition(machine: Machine, unit: string): UnitDefinition {
    const definition = this.#definitions.get(unit) ?? diskDefinition(machine, unit, this.#search);
    this.#definitions.set(unit, definition);
    return definition;
  }

  #realName(machine: Machine, unit: string): string {
    const name = this.#realNames.get(unit) ?? findUnitFile(machine, unit, this.#search).name;
    this.#realNames.set(unit, name);
    return name;
  }

  /** The mount units on the way to the paths of `RequiresMountsFor`. A mount without a unit file is not waited for. */
  #neededMounts(machine: Machine, unit: string): string[] {
    return this.#definition(machine, unit)
      .words('Unit', 'RequiresMountsFor')
      .map((word) => expandSpecifiers(word, unit, machine.hostname))
      .filter((path) => path.startsWith('/'))
      .map((path) => path.split('/').filter(Boolean))
      .flatMap((parts) => parts.map((_, at) => `${escapePath(`/${parts.slice(0, at + 1).join('/')}`)}.mount`))
      .filter((mount) => this.#definition(machine, mount).last('Mount', 'What') !== undefined);
  }

  /** Returns the implicit dependencies of a unit's type. Most apply only with `DefaultDependencies=yes`. */
  #implied(machine: Machine, unit: string, kind: DependencyKind): readonly string[] {
    const definition = this.#definition(machine, unit);
    const type = unitType(unit);
    if (kind === 'Triggers') {
      const section = entryOf({ timer: 'Timer', path: 'Path', socket: 'Socket' }, type);
      if (section === undefined) return [];
      const named = definition.last(section, type === 'socket' ? 'Service' : 'Unit');
      return [named ? expandSpecifiers(named, unit, machine.hostname) : unit.replace(/\.\w+$/, '.service')];
    }
    if (type === 'target' && kind === 'After') {
      const before = new Set(definition.words('Unit', 'Before'));
      const pulled = (['Requires', 'Wants', 'Requisite', 'BindsTo'] as const).flatMap((other) =>
        this.dependencies(machine, unit, other),
      );
      // A target is not implicitly ordered after mounts, swaps or services without default dependencies. Those declare
      // their own ordering, which a `nofail` mount omits.
      const ordersItself = (name: string) =>
        /\.(mount|swap)$/.test(name) ||
        (unitType(name) === 'service' && !this.#definition(machine, name).flag('Unit', 'DefaultDependencies', true));
      return pulled.filter((name) => !before.has(name) && !ordersItself(name));
    }
    if (!definition.flag('Unit', 'DefaultDependencies', true)) return [];
    if (kind === 'Conflicts')
      return CONFLICTING.includes(type) && unit !== 'shutdown.target' ? ['shutdown.target'] : [];
    if (type === 'service' && kind === 'Requires') return ['sysinit.target'];
    if (type === 'service' && kind === 'After') return ['sysinit.target', 'basic.target'];
    if ((type === 'socket' || type === 'timer') && kind === 'After') return ['sysinit.target'];
    if ((type === 'socket' || type === 'timer') && kind === 'Before') return [`${type}s.target`];
    return [];
  }
}

const CONFLICTING: readonly string[] = ['service', 'socket', 'timer', 'target'];

function diskDefinition(machine: Machine, unit: string, search: SearchPath): UnitDefinition {
  const read = readUnit(machine, unit, search);
  return read ? definitionOf(read.loaded) : NOTHING;
}

const NOTHING = new UnitDefinition([]);

function links(machine: Machine, unit: string, suffix: 'wants' | 'requires', search: SearchPath): string[] {
  const parts = templateOf(unit);
  const ofTemplate = parts && parts.instance !== '' ? linkedUnits(machine, parts.template, suffix, search) : [];
  return [...linkedUnits(machine, unit, suffix, search), ...ofTemplate];
}

/** Caches dependency graphs, keyed by the two large unit directories and the contents of the others. */
const graphs = new WeakMap<object, WeakMap<object, Map<string, UnitGraph>>>();
const GRAPHS_LIMIT = 64;

/** Summarizes the contents of a small directory without timestamps, for use as a cache key. */
function outline(entries: Directory['entries']): unknown {
  return Object.entries(entries).map(([name, inode]) => {
    if (inode.kind === 'directory') return [name, outline(inode.entries)];
    return [name, inode.kind === 'file' ? inode.content : inode.kind === 'symlink' && { to: inode.target }];
  });
}

/** The dependency graph of a machine's unit files as they are now. */
export function graphOf(machine: Machine): UnitGraph {
  const search = searchPathOf(machine);
  const vendor = search.units.at(-1)?.entries;
  const own = search.units.find(({ path }) => path === ADMINISTRATOR_PATH)?.entries;
  if (!vendor || !own) return new UnitGraph(search);
  const byOwn = graphs.get(vendor) ?? new WeakMap<object, Map<string, UnitGraph>>();
  const known = byOwn.get(own) ?? new Map<string, UnitGraph>();
  const others = search.dropIns.filter(({ entries }) => entries !== vendor && entries !== own);
  const key = JSON.stringify([machine.hostname, others.map(({ path, entries }) => [path, outline(entries)])]);
  const graph = known.get(key) ?? new UnitGraph(search);
  if (known.size > GRAPHS_LIMIT) known.clear();
  graphs.set(vendor, byOwn.set(own, known.set(key, graph)));
  return graph;
}

/** Returns the loaded units that have a dependency of one of the given kinds on `unit`. */
export function dependents(
  machine: Machine,
  unit: string,
  kinds: readonly DependencyKind[],
  graph = graphOf(machine),
): string[] {
  return unitNames(machine).filter(
    (other) => other !== unit && kinds.some((kind) => graph.dependencies(machine, other, kind).includes(unit)),
  );
}

const MENTIONS: readonly DependencyKind[] = [
  'Requires',
  'Requisite',
  'Wants',
  'BindsTo',
  'PartOf',
  'Upholds',
  'Conflicts',
  'Before',
  'After',
  'OnFailure',
  'OnSuccess',
  'PropagatesReloadTo',
  'Triggers',
];

/** Whether a loaded unit names this one, so that systemd keeps it in memory. */
export function isMentioned(machine: Machine, unit: string): boolean {
  return dependents(machine, unit, MENTIONS).length > 0;
}
