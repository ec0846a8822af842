import { lazy, Suspense } from 'react';
import { useMessages } from '../../messages';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { NextStep } from '../next/NextStep';
import { entryMessages } from '../stepped/entry-messages';
import { useWholeCourseLink } from '../stepped/use-whole-course';
import { SyllabusLink } from '../syllabus/SyllabusLink';
import { useSyllabus } from '../syllabus/state';
import { Experiment } from './Experiment';
import styles from './home.module.css';
import { homeMessages } from './messages';
import { useIsReturning } from './use-returning';
import { useShopMark } from './use-shop-mark';

const YourShop = lazy(() => import('./YourShop'));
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
  const { link } = useMessages(entryMessages);
  const wholeCourse = useWholeCourseLink();
  const shop = useShopMark();
  const isReturning = useIsReturning() || shop?.tiles !== undefined;

  return (
    <div className={styles.home}>
      <div className={styles.intro}>
        <div>
          <h1>{isReturning ? t.welcomeBack : t.headline}</h1>
          {!isReturning && <p>{t.sentence}</p>}
        </div>
        <div className={styles.ways}>
          {/* A newcomer needn't wait for the engine and the course to find that nothing has been done. */}
          {isReturning ? (
            <NextStep />
          ) : (
            <a className="button primary large" href="#lab=first-cluster">
              {t.build}
            </a>
          )}
          <a href={wholeCourse}>{link}</a>
        </div>
      </div>
      <PanelBoundary>
        <Suspense fallback={<span className="spinner site-waiting" role="status" aria-label={t.loading} />}>
          {shop !== undefined && (shop?.tiles ? <YourShop mark={shop} /> : <Experiment />)}
        </Suspense>
      </PanelBoundary>
    </div>
  );
}
