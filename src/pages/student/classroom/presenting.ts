import { create } from 'zustand';
import { recover, suppress } from '../../../kernel/expected-errors';

const KEY = 'quorate.presenting';

/** It lasts as long as the tab, so a reload keeps it. Blocked storage throws a DOMException. */
export const usePresenting = create<boolean>()(() =>
  recover(DOMException, false, () => sessionStorage.getItem(KEY) === 'true'),
);

usePresenting.subscribe((isOn) => suppress(DOMException, () => sessionStorage.setItem(KEY, String(isOn))));

/** A chapter is being presented, so the workspace needs no column for its text. */
export const useHasSlides = create<boolean>()(() => false);

/** The step of the lab's text that has the remote's command. */
export const usePresentedStep = create<{ step: number }>()(() => ({ step: 0 }));
