import type { Heap } from '../../../shell/memory';
import type { Expression, Target, Variable } from './ast';
import type { AwkFiles } from './files';
import type { AwkRandom } from './random';
import type { AwkRecord } from './record';
import type { AwkArray, Value } from './value';

/** A computation that may have to wait: it gives what it waits for, and goes on with the outcome. */
export interface Steps<T> extends Generator<Promise<unknown> | Steps<unknown>, T, unknown> {}

export async function drive<T>(steps: Steps<T>): Promise<T> {
  let step = steps.next();
  while (!step.done) {
    // Even a computation is awaited first, which empties JavaScript's stack.
    const { value } = step;
    const outcome = value instanceof Promise ? value : Promise.resolve(value).then(drive);
    step = await outcome.then(
      (result) => steps.next(result),
      (error) => steps.throw(error),
    );
  }
  return step.value;
}

/** Has a computation run on a stack of its own: awk's functions nest deeper than JavaScript's. */
export function* apart<T>(steps: Steps<T>): Steps<T> {
  return (yield steps) as T;
}

/** Waits within a computation. */
export function* wait<T>(promise: Promise<T>): Steps<T> {
  return (yield promise) as T;
}

/** What a variable is: a value, an array, or not known yet. A parameter that is unknown may turn out to be the caller's array. */
export interface Cell {
  value: Value;
  array?: AwkArray;
  origin?: Cell;
}

/** What the functions that awk brings along see of a running program. */
export interface AwkState {
  readonly record: AwkRecord;
  readonly files: AwkFiles;
  readonly heap: Heap;
  readonly format: string;
  readonly ignoreCase: boolean;
  /** Unix time in ms. */
  readonly now: number;
  random: AwkRandom;
  previousSeed: number;
  text(name: string): string;
  setGlobal(name: string, value: Value): void;
  array(variable: Variable): AwkArray;
  isArray(variable: Variable): boolean;
  evaluate(expression: Expression): Steps<Value>;
  assignTo(target: Target, value: Value): Steps<void>;
  /** A regular expression as an argument: one that stands there, or the text that an expression gives. */
  pattern(expression: Expression, flags?: string): Steps<RegExp>;
}
