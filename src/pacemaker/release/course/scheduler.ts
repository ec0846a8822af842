import type { SchedulerFacts } from '../facts/scheduler';

export const scheduler: SchedulerFacts = {
  selfFencingPolicies: ['suicide'],
  unsimulatedProperties: '',
  concurrentFencing: false,
  uniqueByNodeMax: false,
  negativeThresholdIsOne: true,
  faithfulSimulation: false,
  mandatoryFirst: false,
  membersBindGroup: false,
  chainsWeights: false,
  yieldsToAntiColocated: false,
  instancesInheritAll: false,
  keepsSurplusInstances: false,
  inactivePromotionScore: 0,
};
