import { ClassError, LIMITS } from '../../../../classroom/live/protocol';
import { useSession } from '../../../shared/state/session';
import { useOpening } from '../../../student/portfolio/opening';
import { exportWork, mergeWork } from '../../../student/portfolio/work';
import { changeMembership, type Membership, serverFor, useLive } from './membership';

/** Packing every lab's world takes the engine a moment, so it is done rarely, and not while the student types. */
const INTERVAL_MS = 120_000;
const SYNC_DEBOUNCE_MS = 3_000;

let dueAt = 0;
let touchedAt = 0;
/** Kept for another attempt, if the server doesn't take it. */
let unsent: { member: string; packedAt: number; bytes: Uint8Array } | null = null;

export function sendWorkSoon(): void {
  dueAt = 0;
}

export function watchWork(): void {
  const touch = ({ target }: Event) => {
    if (target instanceof Element && target.closest('.class-bar')) return;
    touchedAt = Date.now();
    if (useLive.getState().isWorkSent) useLive.setState({ isWorkSent: false });
  };
  for (const type of ['keydown', 'click', 'drop']) addEventListener(type, touch, { capture: true });
  document.addEventListener('visibilitychange', () => document.hidden && sendWorkSoon());
}

/** Merges what another computer has sent, or else sends this one's work when it is due. Rejects with ClassError. */
export async function syncWork(member: Membership, serverVersion: number): Promise<void> {
  const { view, entering } = useSession.getState();
  if (entering || view.saving.reason === 'other-tab' || Date.now() < touchedAt + SYNC_DEBOUNCE_MS) return;
  if (serverVersion > member.work) return fetchWork(member, serverVersion);
  if (member.isPaused || useLive.getState().isWorkSent) return;
  if (Date.now() >= dueAt) {
    dueAt = Date.now() + INTERVAL_MS;
    unsent = { member: member.id, packedAt: Date.now(), ...(await exportWork({ isGraded: false })) };
  }
  if (unsent?.member !== member.id) return;
  const { bytes, packedAt } = unsent;
  if (bytes.length > LIMITS.fileBytes) throw new ClassError('too-large');
  changeMembership(member, { work: await serverFor(member).saveWork(bytes, member.work) });
  unsent = null;
  useLive.setState({ isWorkSent: touchedAt < packedAt });
}

export async function fetchWork(member: Membership, version: number): Promise<void> {
  unsent = null;
  if (version > 0) {
    const bytes = await serverFor(member).work();
    const labs = await mergeWork(bytes);
    const isRefused = typeof labs === 'string';
    if (
      isRefused ||
      labs.some(({ outcome, practice }) => practice || outcome === 'conflict' || outcome === 'damaged')
    ) {
      useOpening.setState({ opening: isRefused ? { step: 'refused', defect: labs } : { step: 'merged', bytes, labs } });
      useLive.setState({ needsReview: true });
    }
  }
  changeMembership(member, { work: version });
}
