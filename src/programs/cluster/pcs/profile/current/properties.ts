import { recover } from '../../../../../kernel/expected-errors';
import { propertyDefaults } from '../../../../../pacemaker/cib/build-defaults';
import { findSection } from '../../../../../pacemaker/cib/sections';
import { DateError, parseDuration } from '../../../../../pacemaker/duration';
import type { OptionMetadata } from '../../../../../pacemaker/release/facts/options';
import { releaseOf } from '../../../../../pacemaker/release/profile';
import type { World } from '../../../../../world/world';
import type { Element } from '../../../../../world/xml';
import { plural } from '../../../../kit/text';
import { sortedPairs } from '../../cib/nvset';
import { pythonJson } from '../../cluster/config';
import type { Pcs } from '../../context';
import { PcsError } from '../../errors';
import { compareText, quoteList } from '../../reports';
import { idOf } from '../../resource/find';
import { shellQuote } from '../../resource/show-cmd';
import { command } from '../../router';
import { quotePair } from '../../text';
import { ALLOWED, isIntegerOrInfinity, isPositiveInteger, isTime } from '../../validate';
import type { CommandChanges } from '../changes';
import { properties as course, type PropertyProfile } from '../course/properties';
import { indentNonEmpty, outputFormat, scriptText } from './output-format';
import { replaced } from './removed';
import { nvsetJson, optionsOf } from './rule-export';

/** pcs 0.12 asks Pacemaker for the properties. */
async function load(world: World): Promise<readonly OptionMetadata[]> {
  return (await releaseOf(world).optionLists?.())?.cluster.options ?? [];
}

function isDuration(text: string): boolean {
  if (isTime(text)) return true;
  return recover(DateError, false, () => {
    parseDuration(text);
    return true;
  });
}

export const properties: PropertyProfile = {
  load,
  readOnly: [...course.readOnly, 'last-lrm-refresh'],
  types: {
    ...course.types,
    duration: [isDuration, 'time interval (e.g. 1, 2s, 3m, 4h, PT1H2M3S, ...)'],
    score: [isIntegerOrInfinity, ALLOWED.score],
    nonnegative_integer: [(text) => isPositiveInteger(text) || text === 'INFINITY', 'a positive integer or INFINITY'],
  },
};

/** A property whose default is empty if it has none. */
type Property = OptionMetadata & { readonly default: string };

const setsOf = (cib: Element) => findSection(cib, 'crm_config')?.children ?? [];

/** The properties with the defaults of this machine's build. */
async function declared({ process, profile }: Pcs): Promise<Property[]> {
  const built = propertyDefaults(process.machine);
  return (await profile.properties.load(process.world)).map((each) => ({
    description: '',
    ...each,
    default: built.get(each.name) ?? each.default ?? '',
  }));
}

const byName = (list: readonly Property[]) => list.toSorted((first, second) => compareText(first.name, second.name));
const withDefaults = async (pcs: Pcs) => byName(await declared(pcs)).filter((each) => each.default !== '');

/** The first set of properties, which is the one that pcs works on. */
export function propertyLines(cib: Element): string[] {
  const [set] = setsOf(cib);
  if (!set) return [];
  const options = Object.entries(optionsOf(set)).map(([name, value]) => quotePair(name, value));
  const pairs = sortedPairs(set).map(({ name, value }) => quotePair(name, value));
  return [['Cluster Properties:', idOf(set), ...options].join(' '), ...indentNonEmpty(pairs)];
}

/** The named properties, or all, with the default for each that is not set. */
function linesWithDefaults(all: readonly Property[], set: Element | undefined, names: readonly string[]): string[] {
  const lines = new Map(all.map((each) => [each.name, `${quotePair(each.name, each.default)} (default)`]));
  for (const { name, value } of sortedPairs(set)) lines.set(name, quotePair(name, value));
  const shown = [...lines]
    .filter(([name]) => names.length === 0 || names.includes(name))
    .sort(([first], [second]) => compareText(first, second));
  return [`Cluster Properties:${set ? ` ${idOf(set)}` : ''}`, ...indentNonEmpty(shown.map(([, line]) => line))];
}

function commandLines(set: Element | undefined): string[] {
  const words = sortedPairs(set)
    .filter(({ name }) => !properties.readOnly.includes(name))
    .map(({ name, value }) => shellQuote(`${name}=${value}`));
  return words.length === 0 ? [] : [scriptText([['pcs property set --force --', ...words]])];
}

const defaultLine = (property: Property) => quotePair(property.name, property.default);

async function config(pcs: Pcs, names: string[]): Promise<void> {
  const { options } = pcs;
  const views = ['--all', '--defaults', '--output-format'];
  if (names.length > 0 && views.some((name) => options.has(name)))
    throw new PcsError(`cannot specify properties when using ${quoteList(views)}`);
  options.exclusive(...views);
  const format = outputFormat(pcs);
  const cib = await pcs.cib();
  const sets = setsOf(cib);
  let lines = propertyLines(cib);
  if (options.has('--defaults')) {
    pcs.deprecated(
      "Option --defaults is deprecated and will be removed. Please use command 'pcs property defaults' instead.",
    );
    lines = (await withDefaults(pcs)).map(defaultLine);
  } else if (names.length > 0 || options.has('--all'))
    lines = linesWithDefaults(await withDefaults(pcs), sets[0], names);
  else if (format === 'cmd') lines = commandLines(sets[0]);
  else if (format === 'json') lines = [pythonJson({ nvsets: sets.slice(0, 1).map((set) => nvsetJson(set, null)) })];
  for (const line of lines) pcs.print(line);
}

/** The named properties; without names, those for ordinary use, or all with `--full`. */
function choose(pcs: Pcs, among: readonly Property[], names: readonly string[], lacking: string): Property[] {
  const full = pcs.options.has('--full');
  if (names.length === 0) return among.filter(({ status }) => full || status !== 'advanced');
  if (full) throw new PcsError("cannot specify properties when using '--full'");
  const missing = [...new Set(names)].filter((name) => !among.some((each) => each.name === name));
  if (missing.length > 0)
    throw new PcsError(`No ${lacking} for ${plural(missing, 'property', 'properties')}: ${quoteList(missing)}`);
  return among.filter(({ name }) => names.includes(name));
}

async function defaults(pcs: Pcs, names: string[]): Promise<void> {
  for (const property of choose(pcs, await withDefaults(pcs), names, 'default value')) pcs.print(defaultLine(property));
}

function metadata({ name, type, default: value, values, description, status }: Property) {
  return {
    name,
    shortdesc: description,
    longdesc: null,
    type,
    default: value === '' ? null : value,
    enum_values: values ?? null,
    required: false,
    advanced: status === 'advanced',
    deprecated: status === 'deprecated',
    deprecated_by: [],
    deprecated_desc: null,
    unique_group: null,
    reloadable: false,
  };
}

async function describe(pcs: Pcs, names: string[]): Promise<void> {
  const all = await declared(pcs);
  if (outputFormat(pcs, ['json', 'text']) === 'json') {
    if (names.length > 0 || pcs.options.has('--full'))
      throw new PcsError('property filtering is not supported with --output-format=json');
    pcs.print(pythonJson({ properties_metadata: all.map(metadata), readonly_properties: properties.readOnly }));
    return;
  }
  for (const { name, type, default: value, values, description, status } of choose(
    pcs,
    byName(all),
    names,
    'description',
  )) {
    const mark = status === 'deprecated' ? ' (deprecated)' : status === 'advanced' ? ' (advanced use only)' : '';
    pcs.print(`${name}${mark}\n  Description: ${description}`);
    pcs.print(values ? `  Allowed values: ${quoteList(values)}` : `  Type: ${type}`);
    if (value !== '') pcs.print(`  Default: ${value}`);
  }
}

export const propertyDefaultsCommand = command('--full', defaults);

export const propertyCommands: CommandChanges = {
  'property config': command('--all --defaults --output-format -f', config),
  'property defaults': propertyDefaultsCommand,
  'property describe': command('--full --output-format', describe),
  'property list': replaced('property config'),
  'property show': replaced('property config'),
};
