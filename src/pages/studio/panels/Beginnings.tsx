import { labs, read } from 'virtual:labs';
import { useEffect, useState } from 'react';
import { TEMPLATES } from '../../../lab/format/templates';
import { useMessages, useTranslate } from '../../messages';
import { chosenFiles } from '../../shared/files/dropped-files';
import { useSettings } from '../../shared/state/settings';
import { blankLab, FIRST_ID } from '../drafts/blank';
import { openDraft } from '../drafts/draft';
import { type Draft, shelf } from '../drafts/shelf';
import { bringIn, choose, fromLink, fromStudentsPage } from '../drafts/sources';
import { textAt } from '../lab-yaml';
import { studioMessages } from '../messages';
import { complain } from '../notices';

function Choice({ title, note, pick }: { title: string; note?: string; pick: () => unknown }) {
  return (
    <button type="button" className="choice" onClick={pick}>
      {title} {note && <span className="soft">{note}</span>}
    </button>
  );
}

/** All that a draft can begin with. */
export function Beginnings() {
  const words = useMessages(studioMessages);
  const translate = useTranslate();
  return (
    <div className="beginnings">
      <section>
        <h2>{words.newLab}</h2>
        <Choice title={words.blank} note={words.blankNote} pick={() => bringIn(blankLab())} />
        <Choice title={words.cluster} note={words.clusterNote} pick={() => bringIn(fromStudentsPage())} />
        <h2>{words.templates}</h2>
        {TEMPLATES.map(({ name, title, files }) => (
          <Choice key={name} title={translate(title)} pick={() => bringIn(files(FIRST_ID))} />
        ))}
        <h2>{words.bringIn}</h2>
        <p className="soft">{words.bringInNote}</p>
        <Choice title={words.folder} pick={() => bringIn(choose({ webkitdirectory: true }).then(chosenFiles))} />
        <Choice title={words.zip} pick={() => bringIn(choose({ accept: '.zip' }).then(chosenFiles))} />
        <form className="beside" action={(form) => void bringIn(fromLink(String(form.get('link'))))}>
          <input className="field" name="link" required aria-label={words.labLink} placeholder={words.labLink} />
          <button type="submit" className="button">
            {words.open}
          </button>
        </form>
      </section>
      <Drafts />
      <section>
        <h2>{words.builtIn}</h2>
        {labs.map(({ id, title }) => (
          <Choice key={id} title={translate(title)} pick={() => bringIn(read(id))} />
        ))}
      </section>
    </div>
  );
}

function Drafts() {
  const words = useMessages(studioMessages);
  const language = useSettings((settings) => settings.language);
  const [drafts, setDrafts] = useState<readonly Draft[] | null>([]);
  useEffect(() => void shelf.list().then(setDrafts, () => setDrafts(null)), []);
  return (
    <section>
      <h2>{words.drafts}</h2>
      {!drafts?.length && <p className="soft">{drafts ? words.noDrafts : words.notKept}</p>}
      {drafts?.map((draft) => {
        const name = textAt(draft.files['lab.yaml'], 'title', language) || words.newLab;
        const remove = () =>
          confirm(words.removeFor(name)) && shelf.remove(draft.key).then(shelf.list).then(setDrafts, complain);
        // Another tab may have written since the list was read.
        const pick = () => shelf.find(draft.key).then((newest) => openDraft(newest ?? draft), complain);
        return (
          <div key={draft.key} className="beside">
            <Choice title={name} note={new Date(draft.changed).toLocaleString(language)} pick={pick} />
            <button type="button" className="quiet-button" aria-label={`${words.remove}: ${name}`} onClick={remove}>
              {words.remove}
            </button>
          </div>
        );
      })}
    </section>
  );
}
