import { create } from 'zustand';

/** Empty until `loadPracticeLabs` has finished. */
export const usePracticeLabs = create<{ readonly isPracticeLab?: (id: string) => boolean }>()(() => ({}));

/** It downloads the libraries of tasks and drills, which only a class with results for an unknown lab needs. */
export async function loadPracticeLabs(): Promise<void> {
  const { isPracticeLab } = await import('../../../drills/practice-lab');
  usePracticeLabs.setState({ isPracticeLab });
}
