import type { Machine } from '../world/machine';

/** Approximates the 1, 5 and 15 minute load averages from the running processes and the machine's simulated load. */
export function loadAverages({ processes, load = 0 }: Machine): string[] {
  const busy = Object.values(processes).filter(({ state }) => state === 'R').length;
  return [busy * 0.6 + 0.02, busy * 0.3 + 0.04, busy * 0.1 + 0.01].map((own) => (load + own).toFixed(2));
}
