import { create } from 'zustand';

/** The two halves of the Faults panel. */
export type FaultsView = 'inject' | 'stress';
export const useFaultsView = create<{ view: FaultsView }>()(() => ({ view: 'inject' }));

/** Percent of the terminals' column. While injecting faults one watches their effect, but the matrix needs the room. */
export const FAULTS_SHARE: Record<FaultsView, number> = { inject: 52, stress: 80 };
