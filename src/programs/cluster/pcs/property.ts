import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { isActive } from '../../../machine/units';
import { propertyDefaults } from '../../../pacemaker/cib/build-defaults';
import { findSection } from '../../../pacemaker/cib/sections';
import { LATER_PROPERTIES } from '../../../pacemaker/release/later-properties';
import type { Element } from '../../../world/xml';
import { plural } from '../../kit/text';
import { readConfig } from '../sbd/settings';
import { IdMaker } from './cib/ids';
import { newElement, pairsOf, setPair, valueIn } from './cib/nvset';
import type { Pcs } from './context';
import { NoCibError, PcsError } from './errors';
import type { Property } from './profile/course/property-list';
import { compareText, error, overridable, quoteList, type Report } from './reports';
import { command, PcsUsageError, type Router } from './router';
import { parseOptions } from './text';
import { ALLOWED, badOptions, badValue, isTime } from './validate';

/** The set that pcs works on. */
const BOOTSTRAP = 'cib-bootstrap-options';

function settableNames(all: readonly Property[], readOnly: readonly string[]): string[] {
  return all.map(({ name }) => name).filter((name) => !readOnly.includes(name));
}

/** The value of a cluster property; undefined when it isn't set. */
export function clusterProperty(cib: Element, name: string): string | undefined {
  for (const set of findSection(cib, 'crm_config')?.children ?? []) {
    const value = valueIn(set, name);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Values that are set, by name. */
function configured(crmConfig: Element | undefined): Map<string, string> {
  const values = new Map<string, string>();
  for (const set of crmConfig?.children ?? []) {
    if (set.name !== 'cluster_property_set') continue;
    for (const [name, value] of pairsOf(set)) values.set(name, value);
  }
  return values;
}

function printProperties(pcs: Pcs, values: ReadonlyMap<string, string>): void {
  pcs.print('Cluster Properties:');
  for (const name of [...values.keys()].sort(compareText)) pcs.print(` ${name}: ${values.get(name)}`);
}

/** Lines of the section of `pcs config`. */
export function propertyLines(cib: Element): string[] {
  const values = configured(findSection(cib, 'crm_config'));
  return [...values.keys()].sort(compareText).map((name) => `${name}: ${values.get(name)}`);
}

/** Attributes of nodes follow the properties in `pcs property`: they live in the nodes section. */
async function config(pcs: Pcs, args: string[]): Promise<void> {
  const { options } = pcs;
  if (args.length > 1) throw new PcsUsageError();
  if (options.has('--all') && options.has('--defaults')) {
    throw new PcsError('you cannot specify both --all and --defaults');
  }
  if (args.length > 0 && (options.has('--all') || options.has('--defaults'))) {
    throw new PcsError('you cannot specify a property when using --all or --defaults');
  }
  const built = propertyDefaults(pcs.process.machine);
  const defaults = new Map(
    (await pcs.profile.properties.load(pcs.process.world))
      .filter((property) => !['cluster-infrastructure', 'dc-version'].includes(property.name))
      .map((property) => [property.name, built.get(property.name) ?? property.default ?? '']),
  );
  if (options.has('--defaults')) {
    printProperties(pcs, defaults);
    return;
  }
  const values = configured(findSection(await crmConfig(pcs), 'crm_config'));
  if (options.has('--all')) {
    printProperties(pcs, new Map([...defaults, ...values]));
    return;
  }
  const [wanted] = args;
  if (wanted === undefined) {
    printProperties(pcs, values);
    return;
  }
  const value = values.get(wanted) ?? defaults.get(wanted);
  printProperties(pcs, value === undefined ? new Map() : new Map([[wanted, value]]));
}

/** The CIB for commands that ask for the `crm_config` section by cibadmin. */
async function crmConfig(pcs: Pcs): Promise<Element> {
  try {
    return await pcs.cib();
  } catch (failure) {
    if (!(failure instanceof NoCibError)) throw failure;
    const reason =
      pcs.store.file === null
        ? 'Transport endpoint is not connected'
        : 'Update does not conform to the configured schema';
    throw new PcsError(
      `unable to get crm_config\nCould not connect to the CIB: ${reason}\nInit failed, could not perform requested operations\n`,
    );
  }
}

/** Why a value doesn't fit a property; null when it does. */
function valueProblem(pcs: Pcs, { name, type, values }: Property, value: string): Report | null {
  if (values) return values.includes(value) ? null : badValue(name, value, values, pcs.options.force);
  const [fits, allowed = ''] = entryOf(pcs.profile.properties.types, type) ?? [];
  return !fits || fits(value) ? null : badValue(name, value, allowed, pcs.options.force);
}

const WATCHDOG_TIMEOUT = 'stonith-watchdog-timeout';

/** What the watchdog's time may be follows from how sbd is set up; an empty value asks for removal. */
function watchdogProblem(pcs: Pcs, value: string): Report | null {
  const { machine } = pcs.process;
  const { force } = pcs.options;
  if (value !== '' && !isTime(value)) return badValue(WATCHDOG_TIMEOUT, value, ALLOWED.time);
  const isOff = value === '' || /^0+$/.test(value);
  if (!isActive(machine, 'sbd.service'))
    return isOff || /^0+/.test(value)
      ? null
      : error(`${WATCHDOG_TIMEOUT} can only be unset or set to 0 while SBD is disabled`);
  const config = readConfig(machine);
  if ((config.get('SBD_DEVICE') ?? '') !== '')
    return isOff
      ? null
      : overridable(`${WATCHDOG_TIMEOUT} can only be unset or set to 0 while SBD is enabled with devices`, force);
  if (isOff)
    return overridable(`${WATCHDOG_TIMEOUT} cannot be unset or set to 0 while SBD is enabled without devices`, force);
  const own = Number(config.get('SBD_WATCHDOG_TIMEOUT') ?? 5);
  if (/^\d+$/.test(value) && Number(value) > own) return null;
  return overridable(
    `The ${WATCHDOG_TIMEOUT} must be greater than SBD watchdog timeout '${own}', entered '${value}'`,
    force,
  );
}

/** Checks a change. An empty value asks for removal. */
function validate(
  pcs: Pcs,
  all: readonly Property[],
  present: ReadonlySet<string>,
  changes: ReadonlyMap<string, string>,
): void {
  const { force } = pcs.options;
  const { readOnly } = pcs.profile.properties;
  const settable = settableNames(all, readOnly);
  const removed = [...changes].filter(([, value]) => value === '').map(([name]) => name);
  const set = [...changes].filter(([, value]) => value !== '');
  const absent = removed.filter((name) => !present.has(name) && !readOnly.includes(name));
  if (absent.length > 0) pcs.report(absentProblem(absent, force));
  const protectedNames = removed.filter((name) => readOnly.includes(name));
  if (protectedNames.length > 0) pcs.report(badOptions(protectedNames, settable, 'cluster property'));
  reportUnknown(
    pcs,
    settable,
    set.map(([name]) => name),
    force,
  );
  for (const [name, value] of set) {
    const property = all.find((each) => each.name === name);
    if (!property || readOnly.includes(name)) continue;
    const problem = name === WATCHDOG_TIMEOUT ? watchdogProblem(pcs, value) : valueProblem(pcs, property, value);
    if (problem) pcs.report(problem);
  }
  const problem = removed.includes(WATCHDOG_TIMEOUT) ? watchdogProblem(pcs, '') : null;
  if (problem) pcs.report(problem);
}

function reportUnknown(pcs: Pcs, settable: readonly string[], names: readonly string[], force: boolean): void {
  const readOnly = names.filter((name) => pcs.profile.properties.readOnly.includes(name));
  const unknown = names.filter((name) => !settable.includes(name) && !readOnly.includes(name));
  if (unknown.length > 0) pcs.report(badOptions(unknown, settable, 'cluster property', force));
  if (readOnly.length > 0) pcs.report(badOptions(readOnly, settable, 'cluster property'));
}

function noteOlderNames(pcs: Pcs, names: Iterable<string>): void {
  for (const name of names) {
    const older = entryOf(LATER_PROPERTIES.alternatives, name);
    if (older) pcs.note(`quorate: ${notSimulated(`${name}, which needs Pacemaker 3.0.2,`, older)}`);
  }
}

function absentProblem(names: readonly string[], force: boolean): Report {
  const what = `${plural(names, 'property', 'properties')} ${quoteList(names)}`;
  const they = plural(names, 'it is', 'they are');
  return overridable(`Cannot remove ${what}, ${they} not present in property set '${BOOTSTRAP}'`, force);
}

/** How much of a property's name goes into its pair's id. */
const NAME_IN_ID = 20;

/** Sets and removes properties in the set that pcs works on, in the order given. */
async function change(pcs: Pcs, changes: ReadonlyMap<string, string>): Promise<void> {
  const all = await pcs.profile.properties.load(pcs.process.world);
  const cib = await pcs.cib();
  const ids = new IdMaker(cib);
  const section = findSection(cib, 'crm_config');
  if (!section) throw new PcsError('unable to get crm_config');
  const sets = section.children.filter((child) => child.name === 'cluster_property_set');
  let set = sets[0];
  const present = new Set(set ? pairsOf(set).map(([name]) => name) : []);
  validate(pcs, all, present, changes);
  noteOlderNames(pcs, changes.keys());
  pcs.stopOnErrors();
  if (!set) {
    set = newElement('cluster_property_set', { id: ids.make(BOOTSTRAP) });
    section.children.push(set);
  }
  for (const [name, value] of changes) setPair(set, name, value, ids, name.slice(0, NAME_IN_ID));
  await pcs.push(cib);
}

async function set(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length === 0) throw new PcsUsageError();
  await change(pcs, parseOptions(args));
}

async function unset(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length === 0) throw new PcsUsageError();
  await change(pcs, new Map(args.map((name) => [name, ''])));
}

async function oldList(pcs: Pcs, args: string[]): Promise<void> {
  pcs.deprecated("This command is deprecated and will be removed. Please use 'pcs property config' instead.");
  await config(pcs, args);
}

const LIST = '--all --defaults -f';

export const property: Router = {
  otherwise: 'config',
  commands: {
    config: command(LIST, config),
    list: command(LIST, oldList),
    show: command(LIST, oldList),
    set: command('--force -f', set),
    unset: command('--force -f', unset),
  },
};
