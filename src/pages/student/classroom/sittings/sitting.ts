import { ClassError, type Member } from '../../../../classroom/live/protocol';
import { sendAndFindMissing } from '../../../../classroom/sittings/missing-work';
import type { SittingState, SittingWork } from '../../../../classroom/sittings/protocol';
import { SittingSender } from '../../../../classroom/sittings/sender';
import { storedItems } from '../../../../classroom/sittings/storage';
import { activitiesOf } from '../../../../course/syllabus/model';
import { act, mayLeaveMachines, showError } from '../../../shared/state/actions';
import { prepareWorld } from '../../../shared/state/entry';
import { chooseMode } from '../../../shared/state/lab-modes';
import { useSession } from '../../../shared/state/session';
import { forgetScreens } from '../../../shared/terminals/pool';
import { showLab } from '../../dock/panels';
import { showWorkspace } from '../../pages';
import { storedSyllabus } from '../../syllabus/state';
import { browserId } from '../live/browser-id';
import { type Membership, serverFor } from '../live/membership';
import { prefetch } from '../live/prefetch';
import { askSitting } from './ask';
import { SittingConnection } from './connection';
import { examOf, noteExams } from './exams';
import { remainsErased } from './remains';
import { useSitting } from './state';
import { sittingStorage } from './storage';

/** Opens and leaves sittings. A page is in one at a time. */

/** The instructor may restore a backup, after which the server takes the work that it lacked. */
const MISSING_RETRY_MS = 30_000;

/** `code` is the student's. A review has no connection. */
let current: { readonly code: string; readonly exam: string; readonly connection?: SittingConnection } | undefined;
/** The student for whom this browser holds no input of earlier pages. */
let backlogSentFor: string | undefined;

/** Begins sitting `number` of an exam, or continues it here. */
export async function sit(member: Member, exam: string, number: number, startCode?: string): Promise<void> {
  if (current?.exam === exam && current.connection?.phase === 'running') return returnToSitting();

  await whileOpening(exam, async () => {
    const { sender, work } = await connect(member, exam, number, startCode);
    const syllabus = await storedSyllabus();
    const activity = syllabus && activitiesOf(syllabus).find(({ id }) => id === exam);

    await prepareWorld(async () => {
      await leave();
      const connection = new SittingConnection(sender);
      if (activity?.kind === 'lab') chooseMode(connection.lab, activity.mode ?? null);

      const isWorkReplaced = await askSitting('enter', work).catch((error: unknown) => {
        connection.close();
        throw error;
      });
      current = { code: member.code, exam, connection };
      // Shows it as open, or it might be taken for the remains of an earlier one.
      connection.update();

      if (isWorkReplaced) forgetScreens();
      useSitting.setState({ isWorkReplaced });
    });

    // Only now, so that the machines don't wait behind it.
    void prefetch('code');
  });
}

export async function returnToSitting(): Promise<void> {
  const lab = current?.connection?.lab;
  if (lab && lab !== useSession.getState().view.labId) await act.openLab(lab);
  showWorkspace();
}

export function openReview(member: Member, { id, lab: exam }: SittingState): Promise<void> {
  return whileOpening(exam, async () => {
    const work = await serverFor(member).review(id);

    await prepareWorld(async () => {
      await leave();
      useSitting.setState({ review: await askSitting('review', work) });
      current = { code: member.code, exam };
    }, 'stored');
  });
}

/** Keeps the open sitting going, or leaves it if `member` may no longer see it. */
export function updateSitting(member: Membership | null): void {
  if (!current) return;

  const { code, exam, connection } = current;
  const isAllowed = member?.code === code && (connection || examOf(member, exam)?.areReviewsReleased);
  if (isAllowed) connection?.update();
  else leave().catch(showError);
}

/** Sends what a closed page has left, even after the sitting's end. Rejects with ClassError. */
export async function sendBacklog(member: Member): Promise<void> {
  if (backlogSentFor === member.id) return;

  const { input } = await storedItems(sittingStorage, member.id);
  useSitting.setState({ hasBacklog: input.length > 0 });
  const works = await sendAndFindMissing(serverFor(member), member.id, sittingStorage);

  backlogSentFor = member.id;
  useSitting.setState({ hasBacklog: false, missing: { student: member.id, works } });
  if (works.length > 0)
    setTimeout(() => {
      backlogSentFor = undefined;
    }, MISSING_RETRY_MS);
}

export const openWork = (): SittingWork | undefined => current?.connection?.work;

async function leave(): Promise<void> {
  if (useSitting.getState().open?.isSent === false) backlogSentFor = undefined;
  current?.connection?.close();
  current = undefined;
  useSitting.setState({ review: undefined });
  await askSitting('leave');
}

/** Rejects with ClassError. */
async function connect(member: Member, lab: string, number: number, startCode?: string) {
  const options = { server: serverFor(member), student: member.id, storage: sittingStorage };
  try {
    const opened = await SittingSender.open(options, { lab, number, startCode, browser: browserId() });
    const askedAt = performance.now();
    // A reload continues only a sitting that the stored list has. The next report brings it too.
    options.server.exams().then(
      (exams) => noteExams(member, exams, askedAt),
      () => {},
    );
    return opened;
  } catch (error) {
    const isOutage = error instanceof ClassError && ['unreachable', 'storage', 'rate'].includes(error.problem);
    // This browser's copy lacks what another computer has done since.
    const isOutdated = current?.connection?.phase === 'superseded';
    const resumed = isOutage && !isOutdated ? await SittingSender.resume(options, lab) : undefined;
    if (resumed?.work.sitting.number !== number) throw error;
    return resumed;
  }
}

async function whileOpening(lab: string, open: () => Promise<void>): Promise<void> {
  if (useSitting.getState().isOpening || !mayLeaveMachines()) return;

  useSitting.setState({ isOpening: true, refusal: undefined });
  try {
    await remainsErased();
    await open();
    showLab();
    showWorkspace();
  } catch (error) {
    if (error instanceof ClassError) useSitting.setState({ refusal: { lab, problem: error.problem } });
    else showError(error);
  } finally {
    useSitting.setState({ isOpening: false });
  }
}
