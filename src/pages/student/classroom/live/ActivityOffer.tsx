import { useEffect, useState } from 'react';
import { type Activity, activitiesOf, type Syllabus } from '../../../../course/syllabus/model';
import { entryOf } from '../../../../kernel/records';
import { useMessages, useTranslate } from '../../../messages';
import { act, showError } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { askPortfolio } from '../../portfolio/work';
import { isLabOf } from '../../syllabus/activity-status';
import { possibleUpdateOf } from '../../syllabus/lab-update';
import { useSyllabus } from '../../syllabus/state';
import { examOf } from '../sittings/exams';
import { changeMembership, type Membership, useLive } from './membership';
import { liveMessages } from './messages';

async function open(activity: Activity, syllabus: Syllabus, isFresh = false): Promise<void> {
  await (await import('../../syllabus/open-activity')).openActivity(activity, syllabus);
  // An invitation must not wipe the machines of a running exam.
  if (examOf(useLive.getState().member, activity.id)) return;
  // If the lab couldn't be opened, another is still there.
  if (isFresh && isLabOf(activity, useSession.getState().view.labId ?? '')) await act.reset();
}

/** The course's version of the open lab, if that is another, and whether the student's machines would stay. */
function useUpdate(student: string, syllabus?: Syllabus | null) {
  const lab = useSession(({ view }) => view.labId);
  const [update, setUpdate] = useState<{ activity: Activity; key: string; keepsMachines: boolean } | null>(null);
  useEffect(() => {
    const found = possibleUpdateOf(syllabus, lab);
    let isWanted = true;
    // The course has no files of an exam.
    if (found && lab && !examOf(useLive.getState().member, found.activity.id))
      askPortfolio('previewUpdate', lab, found.files, student).then(
        (preview) => isWanted && setUpdate(preview && { ...found, ...preview }),
        showError,
      );
    return () => {
      isWanted = false;
      setUpdate(null);
    };
  }, [student, syllabus, lab]);
  return update;
}

/** The instructor's invitation to an activity, or their correction of the open lab. Nothing happens until the student clicks. */
export function ActivityOffer({ member }: { member: Membership }) {
  const words = useMessages(liveMessages).offer;
  const translate = useTranslate();
  const { syllabus } = useSyllabus();
  const announcement = useLive((live) => (live.announcement?.id === member.answered ? undefined : live.announcement));
  const update = useUpdate(member.name, syllabus);
  const [dismissed, dismiss] = useState('');
  if (!syllabus) return null;

  const invited = activitiesOf(syllabus).find(
    ({ kind, id }) => kind === announcement?.kind && id === announcement.activity,
  );
  if (announcement && invited) {
    const { id, isFresh } = announcement;
    return (
      <Offer
        text={(isFresh ? words.fresh : words.invited)(translate(invited.title))}
        action={isFresh ? words.startOver : words.open}
        accept={() => open(invited, syllabus, isFresh)}
        close={() => changeMembership(member, { answered: id })}
      />
    );
  }
  if (!update) return null;

  // After a regrade only the new version's goals count, so it is offered again.
  const offer = `${update.key} ${entryOf(member.grades, update.activity.id)?.regrade !== undefined}`;
  if (offer === dismissed) return null;
  return (
    <Offer
      text={update.keepsMachines ? words.updated : words.restarted}
      action={words.openUpdate}
      accept={() => open(update.activity, syllabus)}
      close={() => dismiss(offer)}
    />
  );
}

function Offer(props: { text: string; action: string; accept: () => Promise<void>; close: () => void }) {
  const words = useMessages(liveMessages).offer;
  const accept = () => {
    props.close();
    props.accept().catch(showError);
  };
  return (
    <div className="class-offer">
      <b role="alert">{props.text}</b>
      <button type="button" className="button primary" onClick={accept}>
        {props.action}
      </button>
      <button type="button" className="button" onClick={props.close}>
        {words.later}
      </button>
    </div>
  );
}
