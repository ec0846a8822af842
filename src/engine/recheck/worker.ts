import { workerStage } from '../replay/worker-stage';
import { checkWork } from './check-work';
import type { RecheckOrder } from './order';

export const answerRecheck = (order: RecheckOrder) => checkWork(order, workerStage);
