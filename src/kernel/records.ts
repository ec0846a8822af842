/** What a record holds under a name that a user chose. An ordinary read also finds `constructor` and `toString`. */
export function entryOf<T>(record: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  return record && Object.hasOwn(record, name) ? record[name] : undefined;
}
