import type { Member } from '../../../../classroom/live/protocol';
import { Bookmark } from '../../../../classroom/record/bookmark';
import { RecordReceiver } from '../../../../classroom/record/receiver';
import { RecordSender } from '../../../../classroom/record/sender';
import { browserStorage } from '../../../shared/state/browser-storage';
import { useOpening } from '../../portfolio/opening';
import { isSittingSent, useSitting } from '../sittings/state';
import { serverFor, useLive } from './membership';
import { outbox } from './outbox';
import { workspaceOf } from './workspace';

/** By code, since a student whose class was restored from a backup has the same id and a new code. */
const records = new Map<string, { readonly sender: RecordSender; readonly receiver: RecordReceiver }>();

/** This tab's connection to a student's record. */
export function recordOf(member: Member) {
  const known = records.get(member.code);
  if (known) return known;

  const workspace = workspaceOf(member);
  const bookmark = new Bookmark(browserStorage, member.id);
  const record = {
    sender: new RecordSender(member.id, workspace, outbox, bookmark),
    receiver: new RecordReceiver(serverFor(member), workspace, bookmark),
  };
  records.set(member.code, record);
  return record;
}

/** Updates what the class bar says about the record. */
export function showRecordState(): void {
  const live = useLive.getState();
  const record = live.member && recordOf(live.member);
  const isSent = record?.sender.isConfirmed && isSittingSent(useSitting.getState());
  const unsentSince = record && !isSent ? (live.unsentSince ?? Date.now()) : undefined;
  const needsReview = record?.receiver.offer !== undefined;
  if (unsentSince !== live.unsentSince || needsReview !== live.needsReview)
    useLive.setState({ unsentSince, needsReview });
}

/** Rejects with ClassError. */
export async function sendRecord(member: Member): Promise<void> {
  await outbox.send(member.id, serverFor(member), () => useLive.getState().member?.isPaused === true);
  recordOf(member).sender.forgetConfirmed();
}

/** Shows the work of another computer that couldn't be merged. It stays on offer until the student takes it or closes the report. */
export function reviewOffer(member: Member): void {
  const { receiver } = recordOf(member);
  const { offer } = receiver;
  if (!offer) return;

  const { bytes, labs } = offer;
  useOpening.setState({
    opening:
      typeof labs === 'string' ? { step: 'refused', defect: labs } : { step: 'merged', source: 'record', bytes, labs },
  });
  location.hash = '#skills';

  const stop = useOpening.subscribe(({ opening }) => {
    const isTaken =
      opening?.step === 'merged' &&
      opening.bytes === bytes &&
      opening.labs.every(({ outcome }) => outcome !== 'conflict');
    if (opening && !isTaken) return;
    stop();
    receiver.settle(offer);
  });
}
