import { SEND_MS } from '../../../../classroom/live/protocol';
import { sittingOf } from '../../../../lab/format/sitting-key';
import { showError } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { usePage } from '../../pages';
import { type Membership, useLive } from '../live/membership';
import { askSitting } from './ask';
import { isLocalAttempt } from './exams';
import { sit, updateSitting } from './sitting';

let reserved: readonly string[] = [];
let hasArrived = false;

/** Keeps the engine in line with the class's exams. */
export function watchSittings(): void {
  setInterval(() => {
    const { view, entering } = useSession.getState();
    // A tab that has handed over to another speaks for nobody.
    const member = view.saving.reason === 'other-tab' ? null : useLive.getState().member;

    updateSitting(member);
    reserveExams(member);
    if (entering || hasArrived) return;

    hasArrived = true;
    if (member && usePage.getState().page === null) continueAfterReload(member, view.labId);
  }, SEND_MS);
}

/** The engine locks these labs however they were opened: by a link, a file or a command. */
function reserveExams(member: Membership | null): void {
  const exams =
    member?.exams?.flatMap((exam) => (exam.areReviewsReleased || isLocalAttempt(exam) ? [] : exam.lab)) ?? [];
  if (exams.join() === reserved.join()) return;

  reserved = exams;
  askSitting('reserve', exams).catch(showError);
}

function continueAfterReload(member: Membership, lab: string | null): void {
  const sitting = member.exams?.flatMap(({ sittings }) => sittings).find(({ id }) => id === sittingOf(lab));
  if (sitting && !sitting.end) void sit(member, sitting.lab, sitting.number);
}
