import { create } from 'zustand';

/** The free part of the tab strip above the topology, where its controls take no height from the picture. */
export const useStageSlot = create<{ slot: HTMLElement | null }>()(() => ({ slot: null }));

export const offerStageSlot = (slot: HTMLElement | null): void => useStageSlot.setState({ slot });
