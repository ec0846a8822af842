import { labs as builtInLabs } from 'virtual:labs';
import type { StudentExam } from '../../../classroom/sittings/protocol';
import { useSession } from '../../shared/state/session';
import { useLive } from '../classroom/live/membership';
import { isLocalAttempt } from '../classroom/sittings/exams';
import type { LearnerRecord } from '../skills/record';
import { chooseStep } from './choose-step';
import type { Step } from './step';

const isClosed = (exam: StudentExam) =>
  (exam.refusal === 'closed' || exam.refusal === 'no-sittings') &&
  exam.sittings.every(({ end }) => end) &&
  !isLocalAttempt(exam);

export function useStep(record: LearnerRecord): Step | undefined {
  // A newcomer needn't wait for the engine's list.
  const labs = useSession(({ view }) => (view.labs.length > 0 ? view.labs : builtInLabs));
  const id = useSession(({ view }) => view.labId);
  const hasWork = useSession(({ view }) => view.hasWork);
  const isOver = useSession(({ view }) => view.lab?.isOver);
  const exams = useLive(({ member }) => member?.exams);
  const closedExams = exams?.filter(isClosed).map(({ lab }) => lab);

  return chooseStep(record, { labs, closedExams, now: Date.now(), open: id ? { id, hasWork, isOver } : undefined });
}
