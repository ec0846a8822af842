import { INFINITY } from '../../scheduler/model/score';
import type { SchedulerFacts } from '../facts/scheduler';

export const scheduler: SchedulerFacts = {
  selfFencingPolicies: ['fence', 'suicide'],
  unsimulatedProperties: 'node-pending-timeout',
  concurrentFencing: true,
  uniqueByNodeMax: true,
  negativeThresholdIsOne: false,
  faithfulSimulation: true,
  ignoresCancel: true,
  mandatoryFirst: true,
  membersBindGroup: true,
  chainsWeights: true,
  yieldsToAntiColocated: true,
  instancesInheritAll: true,
  keepsSurplusInstances: true,
  inactivePromotionScore: -INFINITY,
};
