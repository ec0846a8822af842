import { current, isDraft } from 'mutative';

/**
 * A read-only snapshot of a possible draft. Reading a draft creates a draft of everything read, whereas this copies
 * only what the transaction has changed.
 */
export function plain<T>(value: T): T {
  return isDraft(value) ? (current(value as object) as T) : value;
}

/** Replaces any drafts nested in a small, newly built value with their current contents. */
export function withoutDrafts<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (isDraft(value)) return current(value as object) as T;
  const entries = Object.entries(value);
  const copies = entries.map(([, own]) => withoutDrafts(own));
  if (copies.every((copy, index) => copy === entries[index]?.[1])) return value;
  if (Array.isArray(value)) return copies as T;
  return Object.fromEntries(entries.map(([name], index) => [name, copies[index]])) as T;
}

/**
 * Reads one property of a possible draft, read-only. An ordinary read copies the object and drafts the property, which
 * is slow for large directories.
 */
export function peek<T extends object, K extends keyof T>(value: T, key: K): T[K] {
  return isDraft(value) ? (Object.getOwnPropertyDescriptor(value, key)?.value as T[K]) : value[key];
}
