import { lazy, Suspense } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { BoltIcon, BookIcon, ListIcon, TypeIcon } from '../../shared/ui/icons';
import { seemsNew } from '../arrival';
import { showWorkspace } from '../pages';
import { CLUSTERS, clusterOf } from '../practice/clusters';
import { Card } from '../site/Card';
import { BoardIcon } from '../site/icons';
import { WithMarks } from '../site/WithMarks';
import { SyllabusLink } from '../syllabus/SyllabusLink';
import { useSyllabus } from '../syllabus/state';
import { Demo } from './Demo';
import { homeMessages } from './messages';
import { useIsReturning } from './use-returning';
import './home.css';

const PathCards = lazy(async () => ({ default: (await import('./PathCards')).PathCards }));
const SyllabusHome = lazy(() => import('../syllabus/SyllabusHome'));

export default function HomePage() {
  const syllabus = useSyllabus((state) => state.syllabus);
  return (
    <>
      <SyllabusLink />
      <Suspense>{syllabus && <SyllabusHome syllabus={syllabus} />}</Suspense>
      {syllabus === null && <Welcome />}
    </>
  );
}

function Welcome() {
  const t = useMessages(homeMessages);
  const isReturning = useIsReturning();
  const firstCards = isReturning ? (
    <PathCards />
  ) : (
    <Card href="#lab=first-cluster" {...t.first} figure={<TypeIcon />} className="is-primary" />
  );
  return (
    <div className="home">
      <div className="home-intro">
        <h1>{isReturning ? t.welcomeBack : t.headline}</h1>
        {!isReturning && <p>{t.sentence}</p>}
        <nav className="home-ways" aria-label={t.ways}>
          {/* A newcomer needn't wait for the engine to find that nothing has been done. */}
          <Suspense>{seemsNew && !isReturning ? firstCards : <WithMarks>{firstCards}</WithMarks>}</Suspense>
          <Card href="#catalogue" {...t.course} figure={<BookIcon />} />
          <Card href="#track" {...t.track} figure={<ListIcon />} />
          {!isReturning && <Card href="#practice" {...t.practice} figure={<BoltIcon />} />}
          {!isReturning && <Card href="#instructors" {...t.instructors} figure={<BoardIcon />} />}
        </nav>
        <Resume hasNextStep={isReturning} />
      </div>
      <Demo />
    </div>
  );
}

/** Leads back to the workspace if something has been done there. The next step already leads to an unfinished lab. */
function Resume({ hasNextStep }: { hasNextStep: boolean }) {
  const t = useMessages(homeMessages);
  const translate = useTranslate();
  const hasWork = useSession(({ view }) => view.undo !== null && !(hasNextStep && view.lab));
  const title = useSession(({ view }) => {
    const cluster = clusterOf(view.world);
    return view.labs.find(({ id }) => id === view.lab?.id)?.title ?? (cluster && CLUSTERS[cluster].title);
  });
  if (!hasWork) return <p className="home-note">{t.note}</p>;
  return (
    <button type="button" className="button home-resume" onClick={showWorkspace}>
      {t.resume}
      {title && `: ${translate(title)}`} <span aria-hidden="true">→</span>
    </button>
  );
}
