import { create } from 'zustand';
import type { Problem } from '../../../lab/format/problem';

/** Its key has a fingerprint behind its id. */
export const isImported = (lab: string | null | undefined): boolean => lab?.includes('@') ?? false;

/** How foreign labs fare in this page. */
interface Arrival {
  readonly isOpening: boolean;
  /** Why the last one was refused. */
  readonly problems: readonly Problem[];
  /** The lab that the engine has last looked for among the kept ones. */
  readonly sought: string | null;
  readonly stall: 'busy' | 'stopped' | null;
}

export const useArrival = create<Arrival>()(() => ({ isOpening: false, problems: [], sought: null, stall: null }));

/** A reload then goes on with the work, wherever that has led. */
export function clearAddress(): void {
  history.replaceState(null, '', location.pathname + location.search);
}
