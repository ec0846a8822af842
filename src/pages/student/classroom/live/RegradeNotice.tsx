import { activitiesOf } from '../../../../course/syllabus/model';
import { useMessages, useTranslate } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { useSyllabus } from '../../syllabus/state';
import { gradeMessages } from '../grade-messages';
import { resultIdOf } from '../grades';
import { changeMembership, type Membership } from './membership';

/** Tells the student of each grade that a regrade has lowered or the instructor has changed, until they close the notice. */
export function RegradeNotice({ member }: { member: Membership }) {
  const { app } = useMessages();
  const t = useMessages(gradeMessages);
  const translate = useTranslate();
  const { syllabus } = useSyllabus();
  const labs = useSession(({ view }) => view.labs);
  const known = [...(syllabus ? activitiesOf(syllabus).filter(({ kind }) => kind !== 'chapter') : []), ...labs];
  const { grades = {}, seenRegrades = [] } = member;

  return Object.entries(grades).map(([lab, grade]) => {
    const title = known.find(({ id }) => resultIdOf(id) === lab)?.title;
    const name = title ? translate(title) : lab;
    const { change, regrade } = grade;
    const isChange = change && change.at > (regrade?.at ?? 0);
    const key = `${lab} ${isChange ? change.at : regrade?.at}`;
    const text = isChange
      ? `${name} · ${t.grade(grade)} · ${t.change(change)}`
      : regrade?.from && t.lowered(name, regrade.from, regrade.to ?? grade);
    if (!text || seenRegrades.includes(key)) return null;

    return (
      <div key={lab} className="class-offer">
        <b role="alert">{text}</b>
        <button
          type="button"
          className="button"
          onClick={() => changeMembership(member, { seenRegrades: [...seenRegrades, key] })}
        >
          {app.close}
        </button>
      </div>
    );
  });
}
