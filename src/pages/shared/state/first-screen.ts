import { create } from 'zustand';
import { afterPaint } from './after-paint';

/** A terminal may never show a prompt: its machine can be off. */
export const FIRST_PROMPT_MS_MAX = 1_500;

/** Whether the first prompt has been painted. Whatever a student doesn't need for their first command waits for this. */
export const useIsPastFirstScreen = create<boolean>()(() => false);

export function endFirstScreen(): void {
  if (!useIsPastFirstScreen.getState()) afterPaint(() => useIsPastFirstScreen.setState(true));
}

export const afterFirstScreen = new Promise<void>((resolve) => useIsPastFirstScreen.subscribe(() => resolve()));
