import { useRef, useState } from 'react';
import { ENTRIES } from '../../../course/contents';
import { SHOP_LAB } from '../../../course/shop';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { isReplaced } from '../classroom/grades';
import { courseMessages } from '../course/messages';
import { NextStep } from '../next/NextStep';
import { useStep } from '../next/use-step';
import { PAGES } from '../pages';
import { openItem } from '../path/open-item';
import { countedItems, tally, unitsOf } from '../path/units';
import { MergeReport } from '../portfolio/MergeReport';
import { WorkButtons } from '../portfolio/WorkButtons';
import { SkillList } from '../skills/SkillList';
import { useRecord } from '../skills/use-record';
import { WholeCourseCard } from '../stepped/WholeCourseCard';
import { CourseSettings } from './CourseSettings';
import { ExerciseIndex } from './ExerciseIndex';
import { catalogueMessages } from './messages';
import { LabRow } from './rows';
import { UnitList } from './UnitList';
import './catalogue.css';

const isOfCourse = (lab: string) => lab === SHOP_LAB || ENTRIES.some(({ labs }) => labs.includes(lab));

/** The map of the course: where the learner is, what they can do, and a way to everything. */
export default function CataloguePage() {
  const t = useMessages(catalogueMessages);
  const { pages } = useMessages(courseMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const labs = useSession(({ view }) => view.labs);
  const record = useRecord();
  const step = useStep(record);
  const [isUnfolded, setUnfolded] = useState(false);
  const backup = useRef<HTMLHeadingElement>(null);

  const { marks, progress } = record;
  const units = unitsOf(record, labs);
  const { done, of } = tally(units.flatMap(countedItems));
  const imported = labs.filter(({ id, part }) => !part && !isReplaced(marks, id) && !isOfCourse(id));

  const showBackup = () => {
    backup.current?.scrollIntoView();
    backup.current?.focus();
  };

  return (
    <div className="site-content is-column catalogue">
      <div className="site-heading">
        <h1>{t.title}</h1>
        <label className="catalogue-progress">
          <progress value={done} max={of} />
          {t.whole(done, of)}
        </label>
      </div>
      <MergeReport />
      <NextStep />
      <WholeCourseCard about="student" />
      <div className="catalogue-options">
        <button type="button" className="quiet-button" onClick={showBackup}>
          {t.toProgress}
        </button>
        <a href="#track">{translate(PAGES.track.title)}</a>
        <a href="#course=glossary">{pages.glossary}</a>
        <a href="#course=errata">{pages.errata}</a>
        <span className="bar-space" />
        <label className="catalogue-unfold">
          <input type="checkbox" checked={isUnfolded} onChange={({ target }) => setUnfolded(target.checked)} />
          {t.unfold}
        </label>
      </div>
      {progress.edition === 2025 && <ExerciseIndex />}
      <UnitList
        units={units}
        record={record}
        next={step?.target.key}
        isUnfolded={isUnfolded}
        language={language}
        open={(item) => void openItem(item).catch(showError)}
      />
      {imported.length > 0 && (
        <section className="catalogue-part is-apart">
          <h2>{t.imported}</h2>
          <ul>
            {imported.map((lab) => (
              <LabRow key={lab.id} lab={lab} mark={entryOf(marks, lab.id)} language={language} />
            ))}
          </ul>
        </section>
      )}
      <CourseSettings />
      <section>
        <h2 ref={backup} tabIndex={-1}>
          {t.backup}
        </h2>
        <p className="site-lead">{t.work}</p>
        <WorkButtons />
      </section>
      <SkillList />
      <p className="site-note">
        {t.credit}{' '}
        <a href="https://github.com/tangt64/training_memos" target="_blank" rel="noopener noreferrer">
          {t.original}
        </a>
      </p>
    </div>
  );
}
