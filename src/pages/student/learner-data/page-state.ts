import * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import type { Field } from './item';
import { STORED_ITEMS } from './stored-items';

const ITEMS = Object.values(STORED_ITEMS);
const CARRIED_ITEMS = ITEMS.filter((item) => 'field' in item);
const LEARNER_ITEMS = ITEMS.filter((item) => item.scope === 'learner');
const LAB_FIELDS = CARRIED_ITEMS.flatMap(({ labField }) => labField ?? []);

const valuesIn = (state: unknown) => z.record(z.string(), z.unknown()).safeParse(state).data;

async function stateOf(items: readonly { readonly field: Field }[]): Promise<Record<string, unknown>> {
  const entries = items.map(async ({ field }) => [field.name, await field.read()]);
  return Object.fromEntries(await Promise.all(entries));
}

/** What the page stores, as the file of all work carries it. */
export const pageState = () => stateOf(CARRIED_ITEMS);

/** The part of that which a class server gets. */
export const sharedState = () => stateOf(CARRIED_ITEMS.filter(({ isPrivate }) => !isPrivate));

/** The part of that which is put aside on a shared computer. */
export const learnerState = () => stateOf(LEARNER_ITEMS);

export async function mergePageState(state: unknown): Promise<void> {
  const values = valuesIn(state);
  await Promise.all(CARRIED_ITEMS.map(({ field }) => field.merge(entryOf(values, field.name))));
}

/** What the page stores about one lab, as its backup carries it. */
export const labState = (lab: string): Record<string, unknown> =>
  Object.fromEntries(LAB_FIELDS.map(({ name, read }) => [name, read(lab)]));

export function restoreLabState(lab: string, state: unknown): void {
  const values = valuesIn(state);
  for (const { name, merge } of LAB_FIELDS) merge(entryOf(values, name), lab);
}

export function clearLearnerState(): void {
  for (const { clear } of LEARNER_ITEMS) clear();
}

export function clearAnswers(): void {
  for (const { clear, holdsAnswers } of LEARNER_ITEMS) if (holdsAnswers) clear();
}

export function forgetLabs(isForgotten: (lab: string | null) => boolean): void {
  for (const item of ITEMS) item.forgetLabs?.(isForgotten);
}
