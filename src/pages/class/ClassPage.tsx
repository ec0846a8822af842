import { lazy, Suspense, useEffect } from 'react';
import { refusalText } from '../../classroom/roster/refusal-messages';
import { isSecretExam } from '../../course/syllabus/secret-exam';
import { RELEASE } from '../../kernel/release';
import { problemText } from '../../lab/format/problem';
import { ownerOf } from '../../lab/steps/outline';
import { useMessages } from '../messages';
import { watchFileDrags } from '../shared/files/file-drags';
import { languageMessages } from '../shared/language-messages';
import { useSettings } from '../shared/state/settings';
import { EvictionWarning } from '../shared/storage/EvictionWarning';
import { Banner } from '../shared/ui/Banner';
import { LicensesButton } from '../shared/ui/LicensesButton';
import { labRoster } from './gradebook/lab-roster';
import { useRecords } from './gradebook/records';
import { HandOut } from './HandOut';
import { LabChoice, ResultChoice } from './Inputs';
import { SECRET } from './live/secret';
import { classMessages } from './messages';
import { Overview } from './Overview';
import { Printout, usePrintout } from './print/Printout';
import { takeDropped } from './result-files';
import { SavedResults } from './SavedResults';
import { showFailure, useClass } from './state';
import { useView, VIEWS } from './view';

const OTHER_LANGUAGE = { ko: 'en', en: 'ko' } as const;

const CONTENTS = {
  lab: LabResults,
  live: lazy(() => import('./live/LiveView')),
  exams: lazy(() => import('./exams/ExamsView')),
  gradebook: lazy(() => import('./gradebook/GradebookView')),
  course: lazy(() => import('./gradebook/CourseView')),
};
const ConnectionBanner = lazy(() => import('./live/ConnectionBanner'));

/** The instructor's page. */
export function ClassPage() {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { lab, problems, failure, opening } = useClass();
  const view = useView();
  const Content = CONTENTS[view];
  const isUnsaved = useRecords(({ saving, records }) => saving === 'failed' && records.size > 0);
  const isPrinting = usePrintout(({ pages }) => pages !== null);
  useEffect(() => {
    const listening = new AbortController();
    watchFileDrags(({ type, dataTransfer }) => {
      if (type === 'drop' && dataTransfer.files.length > 0) takeDropped(dataTransfer).catch(showFailure);
    }, listening.signal);
    return () => listening.abort();
  }, []);
  return (
    <>
      <title>{`${words.title} · Quorate`}</title>
      <Printout />
      <div className="class-page" hidden={isPrinting}>
        <header className="top-bar">
          <h1 className="brand">
            <img src="favicon.svg" alt="" width={20} /> Quorate {RELEASE} · {words.title}
          </h1>
          <nav className="class-views">
            {VIEWS.map((each) => (
              <a key={each} className="bar-button" href={`#${each}`} aria-current={each === view && 'page'}>
                {words.views[each]}
              </a>
            ))}
          </nav>
          <span className="bar-space" />
          <a className="bar-button" href="./" target="_blank" rel="noopener">
            {words.toLab}
          </a>
          <button
            type="button"
            className="bar-button"
            onClick={() => useSettings.setState({ language: OTHER_LANGUAGE[language] })}
          >
            {languageMessages[OTHER_LANGUAGE[language]].name}
          </button>
          <LicensesButton />
        </header>
        {view === 'lab' && (
          <aside className="class-panel">
            <LabChoice />
            <ResultChoice />
            {lab && !isSecretExam(lab.files) && !(lab.isCourse && ownerOf(lab.id)) && <HandOut lab={lab} />}
          </aside>
        )}
        <main>
          {isUnsaved && <Banner isWarning>{words.saved.failed}</Banner>}
          <Suspense>{SECRET ? <ConnectionBanner /> : <EvictionWarning page="class" />}</Suspense>
          {view === 'lab' && <SavedResults />}
          {opening && (
            <p role="status" className="status-wait">
              <span className="spinner" /> {words.opening}
            </p>
          )}
          {(failure || problems.length > 0) && (
            <p role="alert" className="class-card class-problems">
              {failure
                ? failure.about || refusalText(failure, language)
                : problems.map((problem) => problemText(problem, language)).join('\n')}
            </p>
          )}
          <Suspense>
            <Content />
          </Suspense>
        </main>
      </div>
    </>
  );
}

function LabResults() {
  const records = useRecords((state) => state.records);
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { lab, submissions, isOverruled } = useClass();
  return (
    <>
      {lab && (
        <div className="class-lab">
          <h2>{lab.title[language]}</h2>
          <span>
            {words.revision} <code>{lab.revision}</code>
          </span>
        </div>
      )}
      {lab?.isTimed && !SECRET && <p>{words.selfTimed}</p>}
      {isOverruled && <p className="is-warn">{words.overruled}</p>}
      {lab && (submissions.length > 0 || labRoster(lab.id, [], records).length > 0) ? (
        <Overview lab={lab} />
      ) : (
        <p className="class-empty">{submissions.length > 0 ? words.needsLab(submissions.length) : words.empty}</p>
      )}
    </>
  );
}
