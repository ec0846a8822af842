import { useState } from 'react';
import { usePresenting } from './presenting';

/** A lecturer asks the room first, so an explanation that comes by itself is held back. Each new one is, too. */
export function useReveal(explanation: unknown): { readonly isHeldBack: boolean; reveal(): void } {
  const [revealed, setRevealed] = useState<unknown>();

  return { isHeldBack: usePresenting() && revealed !== explanation, reveal: () => setRevealed(explanation) };
}
