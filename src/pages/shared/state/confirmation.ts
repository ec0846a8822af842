import { create } from 'zustand';

/** The confirmation dialog that is currently open, if any. */
export const useConfirmation = create<{ pending: 'reset' | null }>()(() => ({ pending: null }));

export function confirmReset(): void {
  useConfirmation.setState({ pending: 'reset' });
}

export function closeConfirmation(): void {
  useConfirmation.setState({ pending: null });
}
