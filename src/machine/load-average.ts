import type { Machine } from '../world/machine';

/** Load averages: what runs now, and less of what ran before. */
export function loadAverages({ processes, load = 0 }: Machine): string[] {
  const busy = Object.values(processes).filter(({ state }) => state === 'R').length;
  return [busy * 0.6 + 0.02, busy * 0.3 + 0.04, busy * 0.1 + 0.01].map((own) => (load + own).toFixed(2));
}
