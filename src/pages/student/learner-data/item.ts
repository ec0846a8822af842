import type * as z from 'zod/mini';
import { browserStorage } from '../../shared/state/browser-storage';

/** How an item travels in a file. `Args` is empty for the file of all work, and the lab for one lab's backup. */
export interface Field<Args extends readonly unknown[] = []> {
  /** Part of the file's format. */
  readonly name: string;
  readonly read: (...args: Args) => unknown;
  readonly merge: (value: unknown, ...args: Args) => unknown;
}

export type LabField = Field<[lab: string]>;

interface Carried {
  /** In the file of all work. A learner who leaves a shared computer takes it along too. */
  readonly field: Field;
  /** In one lab's backup. Null if the item has nothing about single labs. */
  readonly labField: LabField | null;
  /** It is not sent to a class server. */
  readonly isPrivate?: true;
}

/**
 * - `learner`: is put aside and cleared when the learner changes, so it is always carried.
 * - `browser`: stays then.
 * - `keyed`: each entry names its learner or its sitting, so its own module keeps them apart.
 */
export type StoredItem = {
  /** Removes what a lab has left in it. A sitting must leave nothing. */
  readonly forgetLabs?: (isForgotten: (lab: string | null) => boolean) => void;
} & (
  | (Carried & { readonly scope: 'learner'; readonly clear: () => void; readonly holdsAnswers?: true })
  | (Carried & { readonly scope: 'browser' })
  | { readonly scope: 'browser' | 'keyed'; readonly whyNoField: string }
);

/** An invalid value is dropped without losing the other fields. */
export function field<Value, Args extends readonly unknown[] = []>(
  name: string,
  schema: z.ZodMiniType<Value>,
  read: (...args: Args) => unknown,
  add: (value: Value, ...args: Args) => unknown,
): Field<Args> {
  const merge = (value: unknown, ...args: Args) => {
    const { data } = schema.safeParse(value);
    return data === undefined ? undefined : add(data, ...args);
  };
  return { name, read, merge };
}

/** A text that is taken as it is, unless this browser has its own. */
export function textItem(name: string, key: string, onAdded = () => {}): StoredItem {
  const merge = (text: unknown) => {
    if (typeof text !== 'string' || browserStorage.read(key)) return;
    browserStorage.write(key, text);
    onAdded();
  };
  const read = () => browserStorage.read(key) ?? undefined;
  return { scope: 'browser', field: { name, read, merge }, labField: null, isPrivate: true };
}
