import { browserStorage } from '../shared/state/browser-storage';

const PAGE_KEY = 'quorate.page';

/** Nothing in localStorage shows an earlier visit. Saved work may still turn up once the engine has read its store. */
export const seemsNew = browserStorage.read(PAGE_KEY) === null && browserStorage.read('quorate.settings') === null;

const navigation = performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined;

/** Whether the user asked for no particular place. After a reload or Back, a bare URL means the workspace. */
export const cameWithoutTarget = location.hash === '' && (navigation?.type ?? 'navigate') === 'navigate';

/** Puts the page that the user left last into a bare URL, or the home page on a first visit. */
export function returnToLastPage(): void {
  const page = seemsNew ? 'home' : browserStorage.read(PAGE_KEY);
  if (cameWithoutTarget && page) history.replaceState(null, '', `#${page}`);
}

/** Null is the workspace. */
export const rememberPage = (page: string | null): void => browserStorage.write(PAGE_KEY, page ?? '');
