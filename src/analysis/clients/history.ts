/** What one client did and was told, in order, and the check of that afterwards. */
import type { WriteResult } from '../../network/clients';

export type Operation =
  | ({ readonly kind: 'write'; readonly key: string } & WriteResult)
  | { readonly kind: 'read'; readonly keys: readonly string[] }
  /** What the client held open has failed. */
  | { readonly kind: 'error'; readonly error: string };

export interface HistoryCheck {
  readonly confirmed: number;
  /** Confirmed writes that some later read lacked. A failback that brings them back is no excuse. */
  readonly lost: number;
  /** The key of the first of them. */
  readonly firstLost?: string;
  /** The first error of what the client held open. */
  readonly interruption?: string;
  /** Why the last write was refused, if the first one was confirmed. */
  readonly refusal?: string;
}

export function checkHistory(history: readonly Operation[]): HistoryCheck {
  const confirmed = new Set<string>();
  const lost = new Set<string>();
  for (const operation of history) {
    if (operation.kind === 'write' && operation.outcome === 'confirmed') confirmed.add(operation.key);
    if (operation.kind === 'read') for (const key of confirmed) if (!operation.keys.includes(key)) lost.add(key);
  }
  const writes = history.filter((operation) => operation.kind === 'write');
  const last = writes.at(-1);
  return {
    confirmed: confirmed.size,
    lost: lost.size,
    firstLost: writes.find(({ key }) => lost.has(key))?.key,
    interruption: history.find((operation) => operation.kind === 'error')?.error,
    refusal: writes[0]?.outcome === 'confirmed' && last?.outcome === 'refused' ? last.error : undefined,
  };
}
