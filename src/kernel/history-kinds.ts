import type { HistoryKind } from '../world/history';

type Family<Kind> = Kind extends `${infer Name}.${string}` ? `${Name}.*` : never;

/** One kind of history entry, or a whole family such as `power.*`. */
export type KindPattern = HistoryKind | Family<HistoryKind>;

/** Use it instead of a regular expression or a prefix, in which the compiler can't see a misspelt kind. */
export const matchesKind = (kind: HistoryKind, patterns: readonly KindPattern[]): boolean =>
  patterns.some((pattern) => (pattern.endsWith('*') ? kind.startsWith(pattern.slice(0, -1)) : kind === pattern));
