import type { Member } from '../../../../classroom/live/protocol';
import { type Session, useSession } from '../../../shared/state/session';
import { useOpening } from '../../portfolio/opening';
import { updateOf } from '../../syllabus/lab-update';
import { storedSyllabus } from '../../syllabus/state';
import { useSitting } from '../sittings/state';
import { useLive } from './membership';
import { recordOf, showRecordState } from './record';

/** Capturing takes the engine a moment, so it waits for a pause in typing, unless a verdict has changed. */
const PAUSE_MS = 1_000;
const RUN_MS = 3_000;
const RUN_MS_MAX = 10_000;
/** Packing every lab's world takes longer. */
const WORK_PAUSE_MS = 3_000;
const WORK_MS = 120_000;
/** A larger file waits longer in proportion. After a week in a lab with steps, packing takes seconds. */
const USUAL_WORK_BYTES = 1_000_000;
/** For so long after the student's input, events in the cluster count as its effects. A failing resource has events for ever. */
const EFFECTS_MS = 120_000;

let touchedAt = 0;
let capturedAt = 0;
let packedAt = 0;
let packedBytes = 0;
let isUrgent = false;

function standingOf({ view: { lab } }: Session): string {
  const goals = lab?.verdicts.map(({ verdict, credit }) => verdict === 'met' || credit);
  const trials = lab?.exam?.faults.map(({ verdict }) => verdict);
  return `${lab?.id} ${lab?.isOver} ${lab?.withheld} ${lab?.exam?.passed} ${goals} ${trials}`;
}

/** The student may be about to leave. */
export function captureSoon(): void {
  isUrgent = true;
  packedAt = 0;
}

/** Whether the engine can do something slow, or replace the world, without disturbing the student or another tab. */
export function isAtRest(): boolean {
  const { view, entering } = useSession.getState();
  const isInExam = useSitting.getState().isOpening || useSitting.getState().open?.phase === 'running';
  return !isInExam && !entering && view.saving.reason !== 'other-tab' && Date.now() >= touchedAt + WORK_PAUSE_MS;
}

export function watchWork(): void {
  for (const type of ['keydown', 'click', 'drop']) addEventListener(type, noteInput, { capture: true });
  useSession.subscribe(noteSession);
  useOpening.subscribe(({ opening }) => {
    const { member } = useLive.getState();
    if (member && opening?.step === 'merged') recordOf(member).sender.noteAllChanged();
  });

  document.addEventListener('visibilitychange', () => document.hidden && captureSoon());
  addEventListener('beforeunload', (event) => {
    const { member, unsentSince } = useLive.getState();
    if (!member || member.isPaused || unsentSince === undefined) return;
    captureSoon();
    event.preventDefault();
  });
}

function noteInput({ target }: Event): void {
  if (target instanceof Element && target.closest('.class-bar')) return;
  touchedAt = Date.now();
  if (useLive.getState().isWorkPacked) useLive.setState({ isWorkPacked: false });
}

function noteSession(now: Session, before: Session): void {
  const { member } = useLive.getState();
  if (now.activity !== before.activity) captureSoon();
  if (!member || !now.view.lab || !now.view.policy.offersCopies) return;

  const isRegraded = standingOf(now) !== standingOf(before);
  const hasChanged =
    now.actions !== before.actions ||
    now.view.clock.waitingFor !== before.view.clock.waitingFor ||
    (now.history.at(-1) !== before.history.at(-1) && Date.now() < touchedAt + EFFECTS_MS);
  if (!isRegraded && !hasChanged) return;

  isUrgent ||= isRegraded;
  recordOf(member).sender.noteChange(now.view.lab.id);
  showRecordState();
}

/** Puts into the outbox whatever is due. */
export async function captureWork(member: Member): Promise<void> {
  const { sender } = recordOf(member);
  const now = Date.now();
  const wait = now < touchedAt + PAUSE_MS ? RUN_MS_MAX : RUN_MS;
  const workWait = WORK_MS * Math.max(1, packedBytes / USUAL_WORK_BYTES);
  if (useSession.getState().entering) return;

  // The work file comes before runs that aren't urgent, since a lab whose capture keeps failing is always due.
  const isRunUrgent = isUrgent && sender.hasChanges;
  if (!isRunUrgent && !useLive.getState().isWorkPacked && isAtRest() && now >= packedAt + workWait) {
    packedAt = now;
    packedBytes = await sender.captureWorkFile();
    showRecordState();
    useLive.setState({ isWorkPacked: touchedAt < now });
  } else if (isRunUrgent || (sender.hasChanges && now >= capturedAt + wait)) {
    isUrgent = false;
    await sender.captureChanges();
    // Who stays in an earlier version may meet the corrected goals without seeing it.
    if (updateOf(await storedSyllabus(), useSession.getState().view.labId)) await sender.releaseResults();
    capturedAt = Date.now();
  }
}
