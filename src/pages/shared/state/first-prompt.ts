import { useSyncExternalStore } from 'react';

/** Stop waiting for the first prompt after this long: a world may start with node1 powered off. */
const PATIENCE_MS = 2_500;

let past = false;
const waiting = new Set<() => void>();

/** Calls `act` once the first prompt has been painted, or immediately if it already has been. */
export function afterFirstPrompt(act: () => void): () => void {
  if (past) {
    act();
    return () => {};
  }
  waiting.add(act);
  return () => waiting.delete(act);
}

/** Runs the work that was deferred until the first prompt (or its timeout). */
export function firstPromptIsPast(): void {
  if (past) return;
  past = true;
  for (const act of waiting) act();
  waiting.clear();
}

setTimeout(firstPromptIsPast, PATIENCE_MS);

/** Whether the first prompt has been painted. Side panels render only after that. */
export function useFirstPromptPast(): boolean {
  return useSyncExternalStore(afterFirstPrompt, () => past);
}

/** Calls `act` after the next paint. Hidden tabs don't paint, so they use a short timer instead. */
export function afterPaint(act: () => void): void {
  if (document.visibilityState === 'hidden') {
    setTimeout(act, 50);
    return;
  }
  requestAnimationFrame(() => setTimeout(act));
}
