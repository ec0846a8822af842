import { SEND_MS } from '../../../../classroom/live/protocol';
import { sittingOf } from '../../../../lab/format/sitting-key';
import { useSession } from '../../../shared/state/session';
import { usePage } from '../../pages';
import { type Membership, useLive } from '../live/membership';
import { reserveExams } from './reserve';
import { sit, updateSitting } from './sitting';

let hasArrived = false;

/** Keeps the engine in line with the class's exams. */
export function watchSittings(): void {
  reserveExams();
  setInterval(() => {
    const { view, entering } = useSession.getState();
    // A tab that has handed over to another speaks for nobody.
    const member = view.saving.reason === 'other-tab' ? null : useLive.getState().member;

    updateSitting(member);
    if (entering || hasArrived) return;

    hasArrived = true;
    if (member && usePage.getState().page === null) continueAfterReload(member, view.labId);
  }, SEND_MS);
}

function continueAfterReload(member: Membership, lab: string | null): void {
  const sitting = member.exams?.flatMap(({ sittings }) => sittings).find(({ id }) => id === sittingOf(lab));
  if (sitting && !sitting.end) void sit(member, sitting.lab, sitting.number);
}
