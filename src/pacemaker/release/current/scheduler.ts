import type { SchedulerFacts } from '../facts/scheduler';

export const scheduler: SchedulerFacts = {
  selfFencingPolicies: ['fence', 'suicide'],
  concurrentFencing: true,
  uniqueByNodeMax: true,
  faithfulSimulation: true,
};
