/** Checks what callers pass, since JavaScript has no compiler to notice a misspelt option. */
import { LANGUAGES } from '../text/translated';
import { TOOL_SETS } from '../world/tool-set';
import type * as Api from './api';
import { ClusterError, noSuchName } from './cluster-error';

interface Rule {
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

type Rules<Options> = Readonly<Record<keyof Options, Rule>>;

/** Unlike `instanceof`, this knows values of another realm, such as a test runner's sandbox. */
const hasType = (value: unknown, type: string) => Object.prototype.toString.call(value) === `[object ${type}]`;

const rule = (expected: string, accepts: Rule['accepts']): Rule => ({ expected, accepts });
const oneOf = (names: readonly unknown[]) => rule(names.join(' or '), (value) => names.includes(value));
const either = (a: Rule, b: Rule) =>
  rule(`${a.expected} or ${b.expected}`, (value) => a.accepts(value) || b.accepts(value));

const BYTES = rule('a Uint8Array', (value) => hasType(value, 'Uint8Array'));
export const OBJECT = rule('a plain object', (value) => hasType(value, 'Object'));
export const TEXT = rule('a string', (value) => typeof value === 'string');
export const CONTENT = either(TEXT, BYTES);
export const PATH = rule('an absolute path', (value) => typeof value === 'string' && /^\/[^\0]*$/.test(value));
export const SECONDS = rule('a finite number, at least 0', (value) => Number.isFinite(value) && Number(value) >= 0);

export const ABORT_OPTIONS: Rules<Api.AbortOptions> = {
  signal: rule('an AbortSignal', (value) => typeof Object(value).throwIfAborted === 'function'),
};

export const CREATE_OPTIONS: Rules<Api.CreateOptions> = {
  world: TEXT,
  site: either(TEXT, OBJECT),
  saved: BYTES,
  files: rule(
    'an object that maps file names to their contents',
    (value) => OBJECT.accepts(value) && Object.values(value as object).every(CONTENT.accepts),
  ),
  tools: oneOf(TOOL_SETS),
  seed: rule('a whole number', Number.isInteger),
  language: oneOf(LANGUAGES),
  ...ABORT_OPTIONS,
};

export const RUN_OPTIONS: Rules<Api.RunOptions> = {
  user: TEXT,
  stdin: TEXT,
  timeoutSeconds: SECONDS,
  ...ABORT_OPTIONS,
};

export const WRITE_FILE_OPTIONS: Rules<Api.WriteFileOptions> = {
  mode: rule('a number from 0 to 0o7777', (value) => typeof value === 'number' && (value & 0o7777) === value),
};

export const STATUS_OPTIONS: Rules<Api.StatusOptions> = { machine: TEXT };

export const STRESS_OPTIONS: Rules<Api.StressOptions> = { pairs: oneOf([true, false]), ...ABORT_OPTIONS };

/** Throws ClusterError. */
export function checkArgument(name: string, value: unknown, { expected, accepts }: Rule): void {
  if (!accepts(value)) throw new ClusterError('invalid-input', `${name} must be ${expected}`);
}

/** Throws ClusterError. */
export function checkFields(kind: string, value: object, names: readonly string[]): void {
  const unknown = Object.keys(value).find((name) => !names.includes(name));
  if (unknown !== undefined) throw new ClusterError('invalid-input', noSuchName(kind, unknown, names));
}

/** Throws ClusterError. */
export function checkOptions<Options extends object>(options: Options, rules: Rules<Options>): void {
  checkArgument('options', options, OBJECT);
  checkFields('option', options, Object.keys(rules));

  for (const [name, value] of Object.entries(options))
    if (value !== undefined) checkArgument(name, value, rules[name as keyof Options]);
}
