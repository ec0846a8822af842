import { deleteStoredRemains, isStillNeeded } from '../../../../classroom/sittings/remains';
import { sittingOf } from '../../../../lab/format/sitting-key';
import { showError } from '../../../shared/state/actions';
import { enterWorld } from '../../../shared/state/entry';
import { useTab } from '../../../shared/state/saving';
import { latestView, useSession } from '../../../shared/state/session';
import { navigate, usePage } from '../../pages';
import { resultIdOf } from '../grades';
import { useLive } from '../live/membership';
import { askSitting } from './ask';
import { examFragment } from './exams';
import { useSitting } from './state';
import { sittingStorage } from './storage';

let erasing = Promise.resolve();
/** The circumstances in which remains were last looked for. */
let checked: string | undefined;

/** A sitting must not be opened while its earlier remains are being deleted. */
export const remainsErased = (): Promise<void> => erasing;

/** From now on, deletes what sittings leave in this browser as soon as it is no longer needed. */
export function watchRemains(): void {
  useLive.subscribe(check);
  useSitting.subscribe(check);
  useSession.subscribe((now, before) => now.entering !== before.entering && check());
  check();
}

/** The instructor may reopen a sitting that its student didn't end, and its page then goes on. */
function sittingInUse(): string | undefined {
  const { open, review } = useSitting.getState();
  const isConfirmed = open?.isSent && open.sitting.end?.by === 'student';
  return open && !isConfirmed ? open.sitting.id : sittingOf(review);
}

function check(): void {
  const { isOpening, hasBacklog } = useSitting.getState();
  if (isOpening || useSession.getState().entering || useTab.getState() !== 'active') return;

  const { member } = useLive.getState();
  const ended = member?.exams?.flatMap(({ sittings }) => sittings.flatMap(({ id, end }) => (end ? id : [])));
  const circumstances = [member?.id, ended, sittingInUse(), hasBacklog].join(' ');
  if (circumstances === checked) return;

  checked = circumstances;
  erasing = erasing.then(eraseRemains).catch(showError);
}

async function eraseRemains(): Promise<void> {
  for (const lab of await askSitting('stored')) {
    const sitting = sittingOf(lab) ?? '';
    const stored = await sittingStorage.all();
    if (sitting === sittingInUse() || isStillNeeded(sitting, useLive.getState().member, stored)) continue;

    await deleteStoredRemains(sittingStorage, sitting);
    await erase(lab);
  }
}

async function erase(lab: string): Promise<void> {
  const { forgetLabs } = await import('../../learner-data/page-state');
  forgetLabs((other) => other === lab);
  if (latestView().labId !== lab) return askSitting('erase', lab);

  // The exam's page stands in for its locked workspace, and is to stay when that is gone.
  if (usePage.getState().page === null) {
    history.replaceState(null, '', examFragment(resultIdOf(lab)));
    navigate(location.hash);
  }
  await enterWorld(() => askSitting('erase', lab));
}
