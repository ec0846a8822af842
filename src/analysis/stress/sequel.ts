import type { Scenario } from './scenarios';

/** Whether a scenario's first steps only bring about a situation for its last. The page loads this without the simulator. */
export const isSequel = ({ faults: [first, second] }: Pick<Scenario, 'faults'>): boolean =>
  second !== undefined && (first?.kind === 'link' || first?.kind === 'handover' || first?.kind === 'cold-restart');
