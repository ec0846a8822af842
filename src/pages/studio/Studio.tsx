import { useEffect, useState } from 'react';
import { useMessages } from '../messages';
import { MenuButton } from '../shared/ui/MenuButton';
import { Clock } from '../student/bar/Clock';
import { FaultMenu } from '../student/bar/FaultMenu';
import { LanguageMenu, ThemeMenu } from '../student/bar/menus';
import { Trouble } from '../student/bar/Trouble';
import { closeDraft, useDraft } from './drafts/draft';
import { canSaveFolder, saveFolder, saveZip } from './drafts/saving';
import { hearKeys, startProof } from './keys';
import { studioMessages } from './messages';
import { complain, say, useNotice } from './notices';
import { Beginnings } from './panels/Beginnings';
import { LinkDialog } from './panels/LinkDialog';
import { Workspace } from './Workspace';
import { stopRecording } from './world';

/** The whole page: where to begin, or a draft. */
export function Studio() {
  const words = useMessages(studioMessages);
  const opening = useDraft((draft) => draft.opening);
  return (
    <div className="app studio">
      <header className="top-bar">
        <h1 className="brand">
          <img src="./favicon.svg" alt="" width="20" height="20" />
          {words.name}
        </h1>
        {opening > 0 ? <DraftTools /> : <span className="bar-space" />}
        <div className="bar-group">
          <LanguageMenu />
          <ThemeMenu />
        </div>
      </header>
      <main className="work">{opening > 0 ? <Workspace /> : <Beginnings />}</main>
      <Notice />
      <Trouble />
    </div>
  );
}

function DraftTools() {
  const words = useMessages(studioMessages);
  const saving = useDraft((draft) => draft.saving);
  const [linking, setLinking] = useState(false);
  useEffect(() => {
    addEventListener('keydown', hearKeys, true);
    return () => removeEventListener('keydown', hearKeys, true);
  }, []);
  const ways = () => [
    {
      label: words.asFolder,
      act: () => saveFolder().catch(complain),
      disabled: !canSaveFolder,
      note: canSaveFolder ? 'Ctrl S' : words.notHere,
    },
    { label: words.asZip, act: () => saveZip().catch(complain), note: canSaveFolder ? undefined : 'Ctrl S' },
    { label: words.asLink, act: () => setLinking(true) },
  ];
  return (
    <>
      <button type="button" className="bar-button" onClick={() => void stopRecording().then(closeDraft)}>
        {words.newOrOpen}
      </button>
      <MenuButton label={words.save} items={ways} />
      <button type="button" className="button primary" title="Ctrl+Enter" onClick={startProof}>
        {words.prove}
      </button>
      <span
        className={saving === 'failed' ? 'is-bad' : 'soft'}
        data-saving={saving}
        role={saving === 'failed' ? 'alert' : undefined}
      >
        {saving === 'failed' ? words.notKept : words.kept}
      </span>
      <span className="bar-space" />
      <Clock />
      <FaultMenu />
      {linking && <LinkDialog close={() => setLinking(false)} />}
    </>
  );
}

function Notice() {
  const { text, bad } = useNotice();
  const { close } = useMessages().app;
  return (
    <footer aria-live="polite">
      {text !== '' && (
        <div className={`notice ${bad ? 'is-bad' : ''}`}>
          <p>{text}</p>
          <button type="button" className="button" onClick={() => say('')}>
            {close}
          </button>
        </div>
      )}
    </footer>
  );
}
