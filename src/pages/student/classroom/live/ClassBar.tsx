import { useState } from 'react';
import { problemMessages } from '../../../../classroom/live/messages';
import { useMessages } from '../../../messages';
import { MissingWorkNotice } from '../sittings/MissingWorkNotice';
import { sittingMessages } from '../sittings/messages';
import { SittingNotice } from '../sittings/SittingNotice';
import { useSitting } from '../sittings/state';
import { ActivityOffer } from './ActivityOffer';
import { JoinDialog } from './JoinDialog';
import { changeMembership, isLabWorkSent, useLive } from './membership';
import { liveMessages } from './messages';
import { useOutbox } from './outbox';
import { usePrefetch } from './prefetch';
import { RegradeNotice } from './RegradeNotice';
import { reviewOffer } from './record';
import { SharingDialog } from './SharingDialog';
import '../class.css';
import './class-bar.css';

/** Stays on screen for as long as the page is in a class. */
export function ClassBar() {
  const words = useMessages(liveMessages);
  const problemTexts = useMessages(problemMessages);
  const { member, invitation, problems, needsReview, unsentSince } = useLive();
  const waiting = useOutbox(
    ({ unsent }) => unsent.filter((item) => 'text' in item && item.sender === member?.id).length,
  );
  const isSent = useLive(isLabWorkSent);
  const sittingWords = useMessages(sittingMessages);
  // Missing work has a notice of its own.
  const sittingProblem = useSitting(({ open }) => (open?.problem === 'missing' ? undefined : open?.problem));
  const phase = useSitting(({ open }) => open?.phase);
  const { code, worlds } = usePrefetch();
  const [isOpen, setOpen] = useState(false);
  if (invitation !== null) return <JoinDialog invitation={invitation} />;
  if (!member) return null;
  const problem = sittingProblem ?? problems.status ?? problems.send ?? problems.receive;
  const offline = code === 'ready' ? sittingWords.offline : sittingWords.offlineTooEarly;
  const isPrefetching = code === 'downloading' || (worlds === 'downloading' && phase !== 'running');
  const kept = problem === 'unreachable' && phase === 'running' ? offline : words.kept;
  const isRaised = member.handSince !== undefined;
  const state = member.isPaused ? 'paused' : 'sharing';
  return (
    <aside className="class-bar" aria-label={words.title} data-state={problem ? 'problem' : state}>
      <RegradeNotice member={member} />
      <ActivityOffer member={member} />
      <SittingNotice />
      <MissingWorkNotice member={member} />
      <b>{member.name}</b>
      <span role="status">
        {problem ? `${problemTexts[problem]} ${problem === 'credential' ? words.rejoin : kept}` : words[state]}{' '}
        {waiting > 0 && (problem || member.isPaused) && words.waiting(waiting)}
        {problem === 'unreachable' && !phase && ` ${unsentSince === undefined ? words.newLink : words.carryOver}`}
      </span>
      <small className="class-delivery" data-other-text={isSent ? words.unsent : words.sent}>
        {isSent ? words.sent : words.unsent}
      </small>
      {isPrefetching && !problem && <small>{phase === 'running' ? sittingWords.prefetching : words.prefetching}</small>}
      {needsReview && (
        <button type="button" className="button primary" onClick={() => reviewOffer(member)}>
          {words.review}
        </button>
      )}
      <button
        type="button"
        className={isRaised ? 'button primary' : 'button'}
        onClick={() => changeMembership(member, { handSince: isRaised ? undefined : Date.now() })}
      >
        {isRaised ? words.lower : words.raise}
      </button>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {words.details}
      </button>
      {isOpen && <SharingDialog member={member} close={() => setOpen(false)} />}
    </aside>
  );
}
