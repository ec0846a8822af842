import { lazy, Suspense, useEffect, useState } from 'react';
import { useMessages } from '../messages';
import { placeIn, useFragment } from '../shared/manual/address';
import { EvictionWarning } from '../shared/storage/EvictionWarning';
import { LicensesButton } from '../shared/ui/LicensesButton';
import { MenuButton } from '../shared/ui/MenuButton';
import { FaultMenu } from '../student/bar/FaultMenu';
import { LanguageMenu, ThemeMenu } from '../student/bar/menus';
import { Trouble } from '../student/bar/Trouble';
import { Clock } from './Clock';
import { closeDraft, useDraft } from './drafts/draft';
import { saveZip } from './drafts/saving';
import { applyEdits, requireReadyLab } from './exercise/readiness';
import { showFaults } from './layout';
import { studioMessages } from './messages';
import { showErrorNotice, showNotice, useNotice } from './notices';
import { LinkDialog } from './panels/LinkDialog';
import { StartPage } from './panels/StartPage';
import { ManualButton, StudioManual } from './StudioManual';
import { StepsSwitch } from './scenario/StepsSwitch';
import { handleShortcut, startProof } from './shortcuts';
import { Workspace } from './Workspace';

const ScenarioView = lazy(() => import('./scenario/ScenarioView'));

/** Shows the start page, or the workspace if a draft is open. */
export function Studio() {
  const t = useMessages(studioMessages);
  const opening = useDraft((draft) => draft.generation);
  const isReading = placeIn(useFragment()) !== null;

  return (
    <div className="app studio">
      <header className="top-bar">
        <h1 className="brand">
          <img src="./favicon.svg" alt="" width="20" height="20" />
          {t.name}
        </h1>
        {opening > 0 ? <DraftTools /> : <span className="bar-space" />}
        <div className="bar-group">
          <ManualButton />
          {opening === 0 && <LicensesButton />}
          <LanguageMenu />
          <ThemeMenu />
        </div>
      </header>
      <main className="work" inert={isReading}>
        {opening > 0 ? <DraftView /> : <StartPage />}
      </main>
      {isReading && <StudioManual />}
      <EvictionWarning page="studio" />
      <Notice />
      <Trouble />
    </div>
  );
}

function DraftView() {
  const view = useDraft((draft) => draft.view);
  const opening = useDraft((draft) => draft.generation);
  if (view === 'steps')
    return (
      <Suspense>
        <ScenarioView key={opening} />
      </Suspense>
    );

  return <Workspace />;
}

function DraftTools() {
  const t = useMessages(studioMessages);
  const showsFiles = useDraft(({ view }) => view === 'files');
  const saving = useDraft((draft) => draft.saving);
  const [linking, setLinking] = useState(false);
  useEffect(() => {
    addEventListener('keydown', handleShortcut, true);
    return () => removeEventListener('keydown', handleShortcut, true);
  }, []);
  const saveOptions = () => [
    { label: t.asZip, run: () => saveZip().catch(showErrorNotice), note: 'Ctrl S' },
    { label: t.forStudents, run: () => setLinking(requireReadyLab()) },
  ];
  return (
    <>
      <button type="button" className="bar-button" onClick={() => applyEdits() && void closeDraft()}>
        {t.newOrOpen}
      </button>
      {showsFiles && (
        <>
          <MenuButton label={t.save} items={saveOptions} />
          <button type="button" className="button primary" title="Ctrl+Enter" onClick={startProof}>
            {t.prove}
          </button>
        </>
      )}
      <span
        className={saving === 'failed' ? 'is-bad' : 'soft'}
        data-saving={saving}
        role={saving === 'failed' ? 'alert' : undefined}
      >
        {saving === 'failed' ? t.notKept : t.kept}
      </span>
      <span className="bar-space" />
      {showsFiles && <Clock />}
      {showsFiles && <FaultMenu open={showFaults} />}
      <StepsSwitch />
      {linking && <LinkDialog close={() => setLinking(false)} />}
    </>
  );
}

function Notice() {
  const { text, isError } = useNotice();
  const { close } = useMessages().app;
  return (
    <footer aria-live="polite">
      {text !== '' && (
        <div className={`notice ${isError ? 'is-bad' : ''}`}>
          <p>{text}</p>
          <button type="button" className="button" onClick={() => showNotice('')}>
            {close}
          </button>
        </div>
      )}
    </footer>
  );
}
