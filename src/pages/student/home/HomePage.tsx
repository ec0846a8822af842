import { lazy, Suspense } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { BoltIcon, BookIcon, TypeIcon } from '../../shared/ui/icons';
import { NextStep } from '../next/NextStep';
import { PAGES, PLACES } from '../pages';
import { Card } from '../site/Card';
import { PencilIcon } from '../site/icons';
import { SyllabusLink } from '../syllabus/SyllabusLink';
import { useSyllabus } from '../syllabus/state';
import { Demo } from './Demo';
import { homeMessages } from './messages';
import { useIsReturning } from './use-returning';
import './home.css';

const SyllabusHome = lazy(() => import('../syllabus/SyllabusHome'));

const ICONS = { catalogue: <BookIcon />, practice: <PencilIcon />, sandbox: <BoltIcon /> };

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
  const translate = useTranslate();

  return (
    <div className="home">
      <div className="home-intro">
        <h1>{isReturning ? t.welcomeBack : t.headline}</h1>
        {!isReturning && <p>{t.sentence}</p>}
        <nav className="home-ways" aria-label={t.ways}>
          {/* A newcomer needn't wait for the engine and the course to find that nothing has been done. */}
          {isReturning ? (
            <NextStep />
          ) : (
            <Card href="#lab=first-cluster" {...t.first} figure={<TypeIcon />} className="is-primary" />
          )}
          {PLACES.map((name) => (
            <Card
              key={name}
              href={`#${name}`}
              title={translate(PAGES[name].title)}
              text={t.places[name]}
              figure={ICONS[name]}
            />
          ))}
          <a className="home-shortcut" href="#track">
            {t.track} <span aria-hidden="true">→</span>
          </a>
        </nav>
        <p className="home-note">{t.note}</p>
      </div>
      <Demo />
    </div>
  );
}
