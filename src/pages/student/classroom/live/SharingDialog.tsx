import { useEffect } from 'react';
import { groupedCode } from '../../../../classroom/live/protocol';
import { useMessages, useTranslate } from '../../../messages';
import { Dialog } from '../../../shared/ui/Dialog';
import { GoalText } from '../../../shared/ui/GoalText';
import { captureSoon } from './capturing';
import { changeMembership, isLabWorkSent, type Membership, useLive } from './membership';
import { liveMessages } from './messages';
import { SignOut } from './SignOut';
import { currentStatus } from './status';

/** Shows the student what the instructor sees, and how to pause, change computers or leave. */
export function SharingDialog({ member, close }: { member: Membership; close: () => void }) {
  const words = useMessages(liveMessages);
  const translate = useTranslate();
  const isSent = useLive(isLabWorkSent);
  // The work file waits for a pause, and for the end of a sitting.
  const sentText = useLive(({ isWorkPacked }) => (isWorkPacked ? words.workSent : words.labWorkSent));
  const { activity, headline, goal, error } = currentStatus(member);
  // The student may be about to change computers.
  useEffect(captureSoon, []);
  return (
    <Dialog title={words.details} className="class-dialog" close={close}>
      <div className="class-panel">
        <p>{member.isPaused ? words.whilePaused : words.shared}</p>
        {activity && (
          <p className="class-shared">
            <b>{translate(activity.title)}</b>
            {headline && <span>{translate(headline.text)}</span>}
            {goal && <GoalText text={translate(goal.text)} />}
            {error && <samp>{`${error.machine}# ${error.line}\n${error.output}`}</samp>}
          </p>
        )}
        <div className="class-buttons">
          <button
            type="button"
            className="button"
            onClick={() => changeMembership(member, { isPaused: !member.isPaused })}
          >
            {member.isPaused ? words.resume : words.pause}
          </button>
        </div>
        <h2>{words.code}</h2>
        <code className="personal-code">{groupedCode(member)}</code>
        <p>{words.aboutCode}</p>
        <p role="status" className={isSent ? 'is-good' : 'is-warn'}>
          {isSent ? sentText : words.workUnsent}
        </p>
        <SignOut close={close} />
      </div>
    </Dialog>
  );
}
