import { create } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';
import { recover, suppress } from '../../../kernel/expected-errors';

const KEY = 'quorate.presenting';

/** It lasts as long as the tab, so a reload keeps it. Blocked storage throws a DOMException. */
export const usePresenting = create<boolean>()(() =>
  recover(DOMException, false, () => sessionStorage.getItem(KEY) === 'true'),
);

usePresenting.subscribe((isOn) => suppress(DOMException, () => sessionStorage.setItem(KEY, String(isOn))));

/** How many of a lab's commands the remote has run. A reload must not make it type them again. */
export const useRemotePlace = create<{ readonly lab?: string; readonly at: number }>()(
  persist(() => ({ at: 0 }), { name: 'quorate.remote', storage: createJSONStorage(() => sessionStorage) }),
);

/** A chapter is being presented, so the workspace needs no column for its text. */
export const useHasSlides = create<boolean>()(() => false);

/** The step of the lab's text that has the remote's command. */
export const usePresentedStep = create<{ step: number }>()(() => ({ step: 0 }));
