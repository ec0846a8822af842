import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { LabMode } from '../../../lab/grading/display';
import { persistStorage } from './browser-storage';

const STORAGE_KEY = 'quorate.modes';

/** The mode that the student chose for each lab. Guided is the default. */
export const useLabModes = create<Readonly<Record<string, LabMode | undefined>>>()(
  persist(() => ({}), { name: STORAGE_KEY, storage: persistStorage() }),
);

/** Anything but the name of a mode is ignored, since it may come from a link. */
export function chooseMode(lab: string, mode: string | null): void {
  if (mode === 'guided' || mode === 'challenge') useLabModes.setState({ [lab]: mode });
}

/** A tab that waits for the work must know the modes that were chosen meanwhile. */
export function followModesOfOtherTabs(): void {
  addEventListener('storage', ({ key }) => {
    if (key === STORAGE_KEY) void useLabModes.persist.rehydrate();
  });
}
