import { useEffect, useState } from 'react';
import type { RehearsalView } from '../../../engine/rehearsal';
import type { RehearsalNote } from '../../../world/rehearsal';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { exportWorld } from '../backup/world-files';
import { openFaults } from '../dock/panels';
import { ChangeList } from './ChangeList';
import { rehearsalMessages } from './messages';
import './rehearsal.css';

/** The published view has no CIB, so nothing in it tells that the configuration has changed. */
const REFRESH_MS = 1500;

function useRehearsal(): RehearsalView | null {
  const [view, setView] = useState<RehearsalView | null>(null);
  useEffect(() => {
    let timer: number | undefined;
    let isWanted = true;
    const refresh = async () => {
      const answer = await engine().ask('rehearsal.view', null);
      if (!isWanted) return;
      setView(answer);
      timer = window.setTimeout(() => refresh().catch(showError), REFRESH_MS);
    };
    refresh().catch(showError);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, []);
  return view;
}

function Notes({ kind, notes }: { kind: RehearsalNote['kind']; notes: readonly RehearsalNote[] }) {
  const t = useMessages(rehearsalMessages);
  const translate = useTranslate();
  const own = notes.filter((note) => note.kind === kind);
  if (own.length === 0) return null;
  return (
    <>
      <h2>{t[kind]}</h2>
      {kind === 'stand-in' && <p>{t.standIns}</p>}
      <ul>
        {own.map(({ topic, resources, text }) => (
          <li key={topic}>
            {resources && (
              <div>
                <code>{topic}</code> {resources.join(', ')}
              </div>
            )}
            {translate(text)}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Fills the lab panel in a rehearsal. The files' names are shown as text, never as Markdown. */
export default function RehearsalNotes() {
  const t = useMessages(rehearsalMessages);
  const view = useRehearsal();
  if (!view) return null;
  const { name, machines, notes, changes } = view;
  const renamed = machines.filter(({ name, node }) => name !== node.replace(/\..*/, ''));
  return (
    <article className="prose rehearsal">
      <h1>{t.title(name)}</h1>
      <p>{t.intro}</p>
      <div className="rehearsal-actions">
        <button type="button" className="button" onClick={() => openFaults('stress')}>
          {t.stress}
        </button>
        <button type="button" className="button" onClick={() => void exportWorld()}>
          {t.export}
        </button>
      </div>
      <p>{t.storage}</p>
      <Notes kind="omission" notes={notes} />
      <h2>{t.changes}</h2>
      <ChangeList changes={changes} />
      <Notes kind="stand-in" notes={notes} />
      <Notes kind="assumption" notes={notes} />
      {renamed.length > 0 && (
        <>
          <h2>{t.machines}</h2>
          <ul>
            {renamed.map(({ name, node }) => (
              <li key={name}>
                <code>{name}</code> {node}
              </li>
            ))}
          </ul>
        </>
      )}
    </article>
  );
}
