import type { SchedulerFacts } from '../facts/scheduler';

export const scheduler: SchedulerFacts = {
  selfFencingPolicies: ['suicide'],
  concurrentFencing: false,
  uniqueByNodeMax: false,
  faithfulSimulation: false,
};
