import { useSession } from '../../shared/state/session';
import { useLive } from '../classroom/live/membership';
import { nextStepInClass } from './class-step';
import type { NextStep } from './next-step';
import type { LearnerRecord } from './record';

export function useNextStep(record: LearnerRecord): NextStep | null {
  const labs = useSession(({ view }) => view.labs);
  const id = useSession(({ view }) => view.labId);
  const hasWork = useSession(({ view }) => view.hasWork);
  const exams = useLive(({ member }) => member?.exams);
  return nextStepInClass(record, labs, exams ?? [], id ? { id, hasWork } : undefined);
}
