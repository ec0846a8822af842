/** What built-in functions are made with. */
import type { Item, Machine, Native, Scope } from './evaluate';
import { isArray, type Json, kindOf } from './json';
import type { Ast } from './parse';
import { describe, JqError } from './values';
import { bearable } from './weight';

export const lost = (input: Item, value: Json): Item => ({
  value: bearable(value),
  path: input.path === null ? null : 'lost',
});

/** A function of the input and of each combination of its arguments' values. */
export function plain(use: (value: Json, ...args: Json[]) => Json): Native {
  return function* (machine, input, args, scope) {
    for (const values of combinations(machine, input, args, scope, args.length - 1))
      yield lost(input, use(input.value, ...values));
  };
}

export function* combinations(
  machine: Machine,
  input: Item,
  args: readonly Ast[],
  scope: Scope | null,
  at: number,
): Generator<Json[], void, undefined> {
  const arg = args[at];
  if (!arg) {
    yield [];
    return;
  }
  for (const value of machine.values(arg, input, scope))
    for (const others of combinations(machine, input, args, scope, at - 1)) yield [...others, value];
}

export function need<K extends 'string' | 'number'>(
  value: Json,
  kind: K,
  message: string,
): K extends 'string' ? string : number {
  if (kindOf(value) !== kind) throw new JqError(`${describe(value)} ${message}`);
  return value as K extends 'string' ? string : number;
}

export function arrayOf(value: Json, message: string): readonly Json[] {
  if (!isArray(value)) throw new JqError(`${describe(value)} ${message}`);
  return value;
}

/** An argument that the function runs itself, on inputs of its choice. */
export interface Filter {
  /** The results with their paths, so that they can be assigned to. */
  items(input: Item): Iterable<Item>;
  values(input: Json): Iterable<Json>;
}

type Use<Result> = (input: Item, first: Filter, second: Filter, third: Filter) => Result;

const IDENTITY: Ast = { kind: 'identity' };

/** A function that passes on parts of its input. Arguments that it wasn't given are `.`. */
export function selecting(use: Use<Iterable<Item>>): Native {
  return function* (machine, input, args, scope) {
    const filter = (ast = IDENTITY): Filter => ({
      items: (item) => machine.run(ast, item, scope),
      values: (value) => machine.values(ast, { value, path: null }, scope),
    });
    yield* use(input, filter(args[0]), filter(args[1]), filter(args[2]));
  };
}

/** A function that makes new values. */
export const producing = (use: Use<Iterable<Json>>): Native =>
  selecting(function* (input, ...filters) {
    for (const value of use(input, ...filters)) yield lost(input, value);
  });

/** A function that makes exactly one value. */
export const computing = (use: (value: Json, first: Filter, second: Filter) => Json): Native =>
  producing(({ value }, first, second) => [use(value, first, second)]);
