import { useEffect } from 'react';
import { useMessages } from '../../messages';
import { FIRST_PAGE, manualLink, translationOf } from '../../shared/manual/address';
import { useSettings } from '../../shared/state/settings';
import { ListIcon, PlayIcon } from '../../shared/ui/icons';
import { enterClassroom } from '../classroom/classroom';
import { entryMessages } from '../stepped/entry-messages';
import { WholeCourseCard } from '../stepped/WholeCourseCard';
import { Card } from './Card';
import { BoardIcon, ClockIcon, PencilIcon } from './icons';
import { instructorMessages } from './instructor-messages';

export default function InstructorsPage() {
  const t = useMessages(instructorMessages);
  const course = useMessages(entryMessages);
  const guide = useSettings(({ language }) => translationOf(FIRST_PAGE, language));
  useEffect(enterClassroom, []);
  // The single-file build has no other pages to link to.
  const hasOtherPages = location.protocol !== 'file:';
  return (
    <div className="site-content">
      <h1>{t.title}</h1>
      <p className="site-lead">{t.lead}</p>
      <h2>{t.lecture}</h2>
      <div className="site-cards is-wide">
        <WholeCourseCard about="instructor" />
        <Card href="#present" {...t.presenter} figure={<BoardIcon />} />
        <Card href="#follow" {...t.follow} figure={<PlayIcon />} />
      </div>
      <h2>{course.teach}</h2>
      <Steps steps={course.day} />
      {hasOtherPages && (
        <p>
          <a className="button" href={`studio.html${manualLink({ path: guide })}`}>
            {course.guide}
          </a>
        </p>
      )}
      <h2>{t.assignments}</h2>
      {hasOtherPages ? (
        <div className="site-cards is-wide">
          <Card href="studio.html" {...t.studio} figure={<PencilIcon />} />
          <Card href="class.html" {...t.class} figure={<ListIcon />} />
          <Card href="#exam" {...t.exam} figure={<ClockIcon />} />
        </div>
      ) : (
        <p className="site-lead">{t.notInFile}</p>
      )}
      <h2>{t.howTo}</h2>
      <Steps steps={t.steps} />
    </div>
  );
}

function Steps({ steps }: { steps: readonly string[] }) {
  return (
    <ol className="site-steps">
      {steps.map((step) => (
        <li key={step}>{step}</li>
      ))}
    </ol>
  );
}
