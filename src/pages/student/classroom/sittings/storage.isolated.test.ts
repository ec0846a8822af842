import 'fake-indexeddb/auto';
import { forceCloseDatabase } from 'fake-indexeddb';
import { afterAll, expect, test, vi } from 'vitest';
import type { StoredItem } from '../../../../classroom/sittings/storage';
import { sittingStorage } from './storage';

const openDatabase = indexedDB.open.bind(indexedDB);
let request: IDBOpenDBRequest;
const open = vi.spyOn(indexedDB, 'open').mockImplementation((...args) => {
  request = openDatabase(...args);
  return request;
});
afterAll(() => open.mockRestore());

const item = (from: number) => ({ student: 'a', sitting: 's', branch: 'b', from, entries: [] }) as StoredItem;

test.each([
  ['with an event', () => forceCloseDatabase(request.result as never)],
  ['without one', () => request.result.close()],
])("an exam's input is stored and read after the browser has closed the database %s", async (_, close) => {
  await sittingStorage.put('first', item(0));
  close();
  await sittingStorage.put('second', item(1));
  close();
  expect(await sittingStorage.all()).toEqual([item(0), item(1)]);
  close();
  await sittingStorage.delete('second');
  expect(await sittingStorage.all()).toEqual([item(0)]);
});

test('the database can be deleted while it is open, and a refusal to open it does not last', async () => {
  await sittingStorage.put('first', item(0));
  await new Promise((resolve) => indexedDB.deleteDatabase('quorate-sittings').addEventListener('success', resolve));

  open.mockImplementationOnce(() => {
    throw new DOMException('denied', 'SecurityError');
  });
  await expect(sittingStorage.put('second', item(1))).rejects.toThrow('denied');

  await sittingStorage.put('third', item(2));
  expect(await sittingStorage.all()).toEqual([item(2)]);
});
