import { useEffect, useState } from 'react';
import { useMessages } from '../messages';
import { ManualButton } from '../shared/manual/ManualButton';
import { EvictionWarning } from '../shared/storage/EvictionWarning';
import { LicensesButton } from '../shared/ui/LicensesButton';
import { MenuButton } from '../shared/ui/MenuButton';
import { FaultMenu } from '../student/bar/FaultMenu';
import { LanguageMenu, ThemeMenu } from '../student/bar/menus';
import { Trouble } from '../student/bar/Trouble';
import { Clock } from './Clock';
import { closeDraft, useDraft } from './drafts/draft';
import { useExerciseImport } from './drafts/exercise';
import { canSaveFolder, saveFolder, saveZip } from './drafts/saving';
import { showFaults } from './layout';
import { studioMessages } from './messages';
import { showErrorNotice, showNotice, useNotice } from './notices';
import { ImportDialog } from './panels/ImportDialog';
import { LinkDialog } from './panels/LinkDialog';
import { StartPage } from './panels/StartPage';
import { stopRecording } from './sandbox-client';
import { handleShortcut, startProof } from './shortcuts';
import { Workspace } from './Workspace';

/** Shows the start page, or the workspace if a draft is open. */
export function Studio() {
  const t = useMessages(studioMessages);
  const opening = useDraft((draft) => draft.generation);
  const importing = useExerciseImport(({ current }) => current);
  return (
    <div className="app studio">
      <header className="top-bar">
        <h1 className="brand">
          <img src="./favicon.svg" alt="" width="20" height="20" />
          {t.name}
        </h1>
        {opening > 0 ? <DraftTools /> : <span className="bar-space" />}
        <div className="bar-group">
          <ManualButton className="bar-button" />
          {opening === 0 && <LicensesButton />}
          <LanguageMenu />
          <ThemeMenu />
        </div>
      </header>
      <main className="work">{opening > 0 ? <Workspace /> : <StartPage />}</main>
      {importing && <ImportDialog {...importing} />}
      <EvictionWarning page="studio" />
      <Notice />
      <Trouble />
    </div>
  );
}

function DraftTools() {
  const t = useMessages(studioMessages);
  const saving = useDraft((draft) => draft.saving);
  const [linking, setLinking] = useState(false);
  useEffect(() => {
    addEventListener('keydown', handleShortcut, true);
    return () => removeEventListener('keydown', handleShortcut, true);
  }, []);
  const saveOptions = () => [
    {
      label: t.asFolder,
      run: () => saveFolder().catch(showErrorNotice),
      disabled: !canSaveFolder,
      note: canSaveFolder ? 'Ctrl S' : t.notHere,
    },
    { label: t.asZip, run: () => saveZip().catch(showErrorNotice), note: canSaveFolder ? undefined : 'Ctrl S' },
    { label: t.asLink, run: () => setLinking(true) },
  ];
  return (
    <>
      <button type="button" className="bar-button" onClick={() => void stopRecording().then(closeDraft)}>
        {t.newOrOpen}
      </button>
      <MenuButton label={t.save} items={saveOptions} />
      <button type="button" className="button primary" title="Ctrl+Enter" onClick={startProof}>
        {t.prove}
      </button>
      <span
        className={saving === 'failed' ? 'is-bad' : 'soft'}
        data-saving={saving}
        role={saving === 'failed' ? 'alert' : undefined}
      >
        {saving === 'failed' ? t.notKept : t.kept}
      </span>
      <span className="bar-space" />
      <Clock />
      <FaultMenu open={showFaults} />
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
