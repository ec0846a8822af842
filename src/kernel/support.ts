import { weakMemoize } from './memoize';

/**
 * How far the simulation covers something real: a command, an option, a package, a setting. `harmless` means that it is
 * accepted and would have no observable effect here.
 */
export type SupportState = 'works' | 'harmless' | 'not-simulated';

export interface Support {
  readonly state: SupportState;
  /** A command or setting to use instead, as typed, so that it needs no translation. */
  readonly alternative?: string;
}

/**
 * The message for anything real that the simulation lacks. A tool adds its usual prefix, as in
 * `cp: option --reflink is not simulated`. Never use it for a typo, which gets the real tool's error.
 */
export function notSimulated(what: string, alternative?: string): string {
  return `${what} is not simulated${alternative === undefined ? '' : ` (try: ${alternative})`}`;
}

/**
 * The states of a set of real names: settings, subcommands or keywords. Each list is separated by white space. A name in
 * none of them is a typo. It is plain data, so that the support reference is generated from what the code obeys.
 */
export interface SupportTable {
  readonly works?: string;
  readonly harmless?: string;
  /** `name=value` stands for a setting that the simulation behaves as if it always had that value. */
  readonly unsimulated?: string;
  /** Whatever else the real program accepts is not simulated. Such a table is asked only about names that its parser knows. */
  readonly restUnsimulated?: true;
  /** The unsimulated settings that could decide whether a service fails over, or keeps its data. */
  readonly decisive?: string;
  /** Not simulated either, and a command must not go on without them. */
  readonly refused?: string;
  readonly alternatives?: Readonly<Record<string, string>>;
}

export const namesIn = (list = ''): string[] => list.match(/\S+/g) ?? [];

/** Whether a command must stop at this word and say that it is not simulated. */
export const isRefused = (table: SupportTable | undefined, word: string): boolean =>
  namesIn(table?.refused).includes(word);

const withoutValue = (entry: string) => entry.replace(/=.*/, '');

const indexOf = weakMemoize(({ works, harmless, unsimulated }: SupportTable) => ({
  supported: new Set([...namesIn(works), ...namesIn(harmless)]),
  entries: new Set(namesIn(unsimulated)),
  names: new Set(namesIn(unsimulated).map(withoutValue)),
}));

/** Whether the table says that giving a setting this value would have an effect that the simulation lacks. */
export function isUnsimulated(table: SupportTable, name: string, value: string): boolean {
  const { supported, entries, names } = indexOf(table);
  if (value === '' || entries.has(`${name}=${value}`)) return false;
  return names.has(name) || (table.restUnsimulated === true && !supported.has(name));
}

export type Setting = readonly [name: string, value: string];

/** The names of those settings that are not simulated, each once. */
export function unsimulatedAmong(table: SupportTable, settings: Iterable<Setting>): string[] {
  return [...new Set([...settings].flatMap(([name, value]) => (isUnsimulated(table, name, value) ? name : [])))];
}
