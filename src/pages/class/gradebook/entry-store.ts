import { create } from 'zustand';
import type { Entries } from '../../../classroom/gradebook/entries';
import { requestPersistence } from '../../shared/storage/eviction';
import { SECRET } from '../live/secret';
import type { StoredEntry } from './database';
import { changeRecords, useRecords } from './records';

/** False until a class server's entries have been read. */
export const useHasEntries = create<boolean>()(() => !SECRET);

export const recordKey = (key: string) => `entry/${key}`;

export const storedEntries = (records = useRecords.getState().records): StoredEntry[] =>
  [...records.values()].filter((record) => 'value' in record);

export const entriesIn = (records = useRecords.getState().records): Entries =>
  new Map(storedEntries(records).map(({ key, value }) => [key, value]));

export function storedEntry(key: string): StoredEntry | undefined {
  const record = useRecords.getState().records.get(recordKey(key));
  return record && 'value' in record ? record : undefined;
}

export function storeEntries(entries: readonly (readonly [key: string, value: string])[], isOnServer = false): void {
  changeRecords(new Map(entries.map(([key, value]) => [recordKey(key), { key, value, isOnServer }])));
  if (entries.length > 0) void requestPersistence();
}
