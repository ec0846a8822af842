import { create } from 'zustand';

export const usePresenting = create<boolean>()(() => false);

/** A chapter is being presented, so the workspace needs no column for its text. */
export const useHasSlides = create<boolean>()(() => false);

/** The step of the lab's text that has the remote's command. */
export const usePresentedStep = create<{ step: number }>()(() => ({ step: 0 }));
