import { workerStage } from '../replay/worker-stage';
import type { ExplainOrder } from './order';
import { runOrder } from './run-order';

/** The worker that searches. The page cancels a search by ending it. */
export const answerOrder = (order: ExplainOrder): Promise<void> =>
  runOrder(order, workerStage, (report) => postMessage(report));
