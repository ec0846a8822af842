import { labs, read } from 'virtual:labs';
import { useEffect, useState } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { TEMPLATES } from '../../../lab/format/templates';
import { useMessages, useTranslate } from '../../messages';
import { chosenFiles } from '../../shared/files/dropped-files';
import { useSettings } from '../../shared/state/settings';
import { openDraft } from '../drafts/draft';
import { type Draft, draftStore } from '../drafts/draft-store';
import { draftTitle } from '../drafts/draft-title';
import { newLab, newLabId } from '../drafts/new-lab';
import { fromLink, fromStudentsPage, importDraft, pickFiles } from '../drafts/sources';
import { studioMessages } from '../messages';
import { exerciseMessages } from '../notebook/messages';
import { showErrorNotice } from '../notices';

function Choice({ title, note, pick }: { title: string; note?: string; pick: () => unknown }) {
  return (
    <button type="button" className="choice" onClick={pick}>
      {title} {note && <span className="soft">{note}</span>}
    </button>
  );
}

/** Lists the ways to start a draft, and the existing drafts. */
export function StartPage() {
  const t = useMessages(studioMessages);
  const { paste, choiceNote } = useMessages(exerciseMessages);
  const translate = useTranslate();
  return (
    <div className="start-page">
      <section>
        <h2>{t.newLab}</h2>
        <Choice title={paste} note={choiceNote} pick={() => importDraft({ [EXERCISE_FILE]: '' })} />
        <Choice title={t.blank} note={t.blankNote} pick={() => importDraft(newLab())} />
        <Choice title={t.cluster} note={t.clusterNote} pick={() => importDraft(fromStudentsPage())} />
        <h2>{t.templates}</h2>
        {TEMPLATES.map(({ name, title, files }) => (
          <Choice key={name} title={translate(title)} pick={() => importDraft(files(newLabId()))} />
        ))}
        <h2>{t.import}</h2>
        <p className="soft">{t.importNote}</p>
        <Choice title={t.folder} pick={() => importDraft(pickFiles({ webkitdirectory: true }).then(chosenFiles))} />
        <Choice
          title={t.zip}
          pick={() => importDraft(pickFiles({ accept: '.zip,.md,.markdown,.txt,.log' }).then(chosenFiles))}
        />
        <form className="beside" action={(form) => void importDraft(fromLink(String(form.get('link'))))}>
          <input className="field" name="link" required aria-label={t.labLink} placeholder={t.labLink} />
          <button type="submit" className="button">
            {t.open}
          </button>
        </form>
      </section>
      <Drafts />
      <section>
        <h2>{t.builtIn}</h2>
        {labs.map(({ id, title }) => (
          <Choice key={id} title={translate(title)} pick={() => importDraft(read(id))} />
        ))}
      </section>
    </div>
  );
}

function Drafts() {
  const t = useMessages(studioMessages);
  const language = useSettings((settings) => settings.language);
  const [drafts, setDrafts] = useState<readonly Draft[] | null>([]);
  useEffect(() => void draftStore.list().then(setDrafts, () => setDrafts(null)), []);
  return (
    <section>
      <h2>{t.drafts}</h2>
      {!drafts?.length && <p className="soft">{drafts ? t.noDrafts : t.notKept}</p>}
      {drafts?.map((draft) => {
        const name = draftTitle(draft.files, language) || t.newLab;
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
