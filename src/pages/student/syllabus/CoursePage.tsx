import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../../messages';
import CataloguePage from '../catalogue/CataloguePage';
import { MergeReport } from '../portfolio/MergeReport';
import { SkillList } from '../skills/SkillList';
import { syllabusMessages } from './messages';
import { useSyllabus } from './state';

const SyllabusHome = lazy(() => import('./SyllabusHome'));

/** The instructor's course if the learner follows one, and otherwise the built-in course. */
export default function CoursePage() {
  const t = useMessages(syllabusMessages);
  const { syllabus } = useSyllabus();
  const [isBuiltIn, setBuiltIn] = useState(false);
  if (syllabus === undefined) return null;
  if (syllabus === null || isBuiltIn) return <CataloguePage />;

  return (
    <Suspense>
      <SyllabusHome syllabus={syllabus}>
        <MergeReport />
        <p>
          <button type="button" className="button" onClick={() => setBuiltIn(true)}>
            {t.builtIn}
          </button>
        </p>
        <SkillList />
      </SyllabusHome>
    </Suspense>
  );
}
