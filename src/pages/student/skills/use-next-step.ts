import { useSession } from '../../shared/state/session';
import { type NextStep, nextStep } from './next-step';
import type { LearnerRecord } from './record';

export function useNextStep(record: LearnerRecord): NextStep | null {
  const labs = useSession(({ view }) => view.labs);
  const id = useSession(({ view }) => view.labId);
  const hasWork = useSession(({ view }) => view.hasWork);
  return nextStep(record, labs, id ? { id, hasWork } : undefined);
}
