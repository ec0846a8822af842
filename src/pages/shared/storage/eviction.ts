import { create } from 'zustand';

/** When the browser may delete the site's data. Null until there is work to keep. */
export const useEviction = create<'never' | 'low-space' | 'after-a-week' | null>()(() => null);

/** No API reveals WebKit's seven-day limit. Every browser on iOS has it, and none of those says `Chrome/`. */
const isWebKit = (): boolean => /AppleWebKit/.test(navigator.userAgent) && !/Chrom(e|ium)\//.test(navigator.userAgent);

/** Asks the browser to keep the site's data, once a visit. */
export async function requestPersistence(): Promise<void> {
  if (useEviction.getState() !== null) return;
  // Firefox doesn't answer until the user does.
  useEviction.setState('low-space');
  // On plain http there is no `navigator.storage`, and nothing is persistent.
  if (await navigator.storage?.persist?.().catch(() => false)) useEviction.setState('never');
  else if (isWebKit()) useEviction.setState('after-a-week');
}
