import * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import { STORED_ITEMS, type StoredItem } from './stored-items';

const ITEMS = Object.values(STORED_ITEMS);
const LEARNER_ITEMS = ITEMS.filter((item) => item.scope === 'learner');

const fieldsOf = (items: readonly StoredItem[]) => items.flatMap(({ field }) => field ?? []);

async function stateOf(items: readonly StoredItem[]): Promise<Record<string, unknown>> {
  const entries = fieldsOf(items).map(async ({ name, read }) => [name, await read()]);
  return Object.fromEntries(await Promise.all(entries));
}

/** What the page stores, as the file of all work carries it. */
export const pageState = () => stateOf(ITEMS);

/** The part of that which is put aside on a shared computer. */
export const learnerState = () => stateOf(LEARNER_ITEMS);

export async function mergePageState(state: unknown): Promise<void> {
  const values = z.record(z.string(), z.unknown()).safeParse(state).data;
  await Promise.all(fieldsOf(ITEMS).map(({ name, merge }) => merge(entryOf(values, name))));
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
