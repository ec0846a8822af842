import { labs, read } from 'virtual:labs';
import { type ReactNode, useEffect, useState } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { TEMPLATES } from '../../../lab/format/templates';
import { useMessages, useTranslate } from '../../messages';
import { chooseFiles } from '../../shared/files/choose-file';
import { chosenFiles } from '../../shared/files/dropped-files';
import { useSettings } from '../../shared/state/settings';
import { beginScenario, openDraft } from '../drafts/draft';
import { type Draft, draftStore } from '../drafts/draft-store';
import { draftTitle } from '../drafts/draft-title';
import { newLab, newLabId } from '../drafts/new-lab';
import { fromLink, importDraft } from '../drafts/sources';
import { exerciseMessages } from '../exercise/messages';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import { scenarioMessages } from '../scenario/messages';
import { newSteps, titleOf } from '../scenario/steps';

function Choice({ title, note, pick }: { title: string; note?: string; pick: () => unknown }) {
  return (
    <button type="button" className="choice" onClick={pick}>
      <b>{title}</b> {note && <span className="soft">{note}</span>}
    </button>
  );
}

function FoldedChoices({ title, children }: { title: string; children: ReactNode }) {
  return (
    <details>
      <summary>{title}</summary>
      <div className="start-choices">{children}</div>
    </details>
  );
}

/** Lists the ways to start a draft, and the existing drafts. */
export function StartPage() {
  const t = useMessages(studioMessages);
  const { paste, choiceNote } = useMessages(exerciseMessages);
  const scenario = useMessages(scenarioMessages);
  const translate = useTranslate();
  return (
    <div className="start-page">
      <div className="start-intro">
        <div>
          <h2>{t.newLab}</h2>
          <p>{scenario.lead}</p>
        </div>
        <button type="button" className="button primary large" onClick={() => beginScenario(newSteps(newLabId()))}>
          {scenario.begin}
        </button>
      </div>
      <div className="start-choices">
        <Choice title={paste} note={choiceNote} pick={() => importDraft({ [EXERCISE_FILE]: '' })} />
        <Choice title={t.blank} note={t.blankNote} pick={() => importDraft(newLab())} />
      </div>
      <FoldedChoices title={t.templates}>
        {TEMPLATES.map(({ name, title, files }) => (
          <Choice key={name} title={translate(title)} pick={() => importDraft(files(newLabId()))} />
        ))}
      </FoldedChoices>
      <FoldedChoices title={t.builtIn}>
        {labs.map(({ id, title }) => (
          <Choice key={id} title={translate(title)} pick={() => importDraft(read(id))} />
        ))}
      </FoldedChoices>
      <FoldedChoices title={t.import}>
        <p>{t.importNote}</p>
        <Choice title={t.folder} pick={() => importDraft(chooseFiles({ webkitdirectory: true }).then(chosenFiles))} />
        <Choice
          title={t.zip}
          pick={() => importDraft(chooseFiles({ accept: '.zip,.md,.markdown,.txt,.log' }).then(chosenFiles))}
        />
        <form className="beside" action={(form) => void importDraft(fromLink(String(form.get('link'))))}>
          <input className="field" name="link" required aria-label={t.labLink} placeholder={t.labLink} />
          <button type="submit" className="button">
            {t.open}
          </button>
        </form>
      </FoldedChoices>
      <Drafts />
    </div>
  );
}

function Drafts() {
  const t = useMessages(studioMessages);
  const { untitled } = useMessages(scenarioMessages);
  const language = useSettings((settings) => settings.language);
  const [drafts, setDrafts] = useState<readonly Draft[] | null>([]);
  useEffect(() => void draftStore.list().then(setDrafts, () => setDrafts(null)), []);
  if (drafts?.length === 0) return null;

  return (
    <section>
      <h2>{t.drafts}</h2>
      {!drafts && <p>{t.notKept}</p>}
      {drafts?.map((draft) => {
        const name = draft.steps
          ? titleOf(draft.steps, language) || untitled
          : draftTitle(draft.files, language) || t.newLab;
        const remove = () =>
          confirm(t.removeFor(name)) &&
          draftStore.remove(draft.key).then(draftStore.list).then(setDrafts, showErrorNotice);
        // Read it again: another tab may have changed the draft since the list was loaded.
        const pick = () => draftStore.find(draft.key).then((newest) => openDraft(newest ?? draft), showErrorNotice);
        return (
          <div key={draft.key} className="beside">
            <Choice title={name} note={new Date(draft.changed).toLocaleString(language)} pick={pick} />
            <button type="button" className="quiet-button" aria-label={`${t.remove}: ${name}`} onClick={remove}>
              {t.remove}
            </button>
          </div>
        );
      })}
    </section>
  );
}
