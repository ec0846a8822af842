import { create } from 'zustand';
import type { Share } from './extra-tabs';

/** The two halves of the Faults panel. */
export type FaultsView = 'inject' | 'stress';
export const useFaultsView = create<{ view: FaultsView }>()(() => ({ view: 'inject' }));

/** While injecting faults one watches their effect, but the matrix needs the room. */
export const FAULTS_SHARE: Record<FaultsView, Share> = {
  inject: { belowTerminals: 52, besideStage: 36 },
  stress: { belowTerminals: 80, besideStage: 59 },
};
