import { create } from 'zustand';

const narrow = matchMedia('(max-width: 899px)');

/** Whether the window is too narrow for panels side by side. */
export const useNarrow = create<boolean>()(() => narrow.matches);

// A render must not read `matches`: between a resize and its event, that can make Chromium drop the event.
narrow.addEventListener('change', ({ matches }) => useNarrow.setState(matches));
