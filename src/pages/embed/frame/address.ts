import { STARTED } from '../options';

/** The frame's options; see options.ts. They are in the fragment, because a run is longer than servers let a query be. */
export const options = new URLSearchParams(location.hash.slice(1));

/** False in a plain iframe, and in a tab of its own. */
export const isInElement = options.has(STARTED) && parent !== window;
