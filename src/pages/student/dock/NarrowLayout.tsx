import { useEffect, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { onShowTerminal, onShowTopology } from '../../shared/state/actions';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { EXTRAS, type ExtraName, extraNamed } from './extras';
import { TOPOLOGY } from './layouts';
import { NarrowTerminals } from './NarrowTerminals';
import { isOpen, useRequestedPanel } from './panels';
import { type SideKind, SidePanel } from './SidePanel';
import '../../shared/ui/small-tabs.css';
import './narrow.css';

const FIXED = ['lab', 'terminal', TOPOLOGY, 'timeline'];

/** The layout below 900 px: one panel at a time, chosen from a bar. A tablet keeps the terminal above it. */
export function NarrowLayout() {
  const t = useMessages();
  const translate = useTranslate();
  const { asked } = useRequestedPanel();
  // Panels stay mounted once shown, so that a text keeps its scroll position while a command is typed.
  const [shown, setShown] = useState([asked?.name ?? 'lab']);
  const [show] = useState(() => (name: string) => setShown((all) => [name, ...all.filter((each) => each !== name)]));
  const [front] = shown;

  useEffect(() => {
    if (asked) show(asked.name);
  }, [asked, show]);
  useEffect(() => {
    onShowTerminal(() => show('terminal'));
    onShowTopology(() => show(TOPOLOGY));
  }, [show]);

  const extras = (Object.keys(EXTRAS) as ExtraName[]).filter((name) => shown.includes(name) && isOpen(name));
  const names = [...extras, ...FIXED];
  const titleOf = (name: string) => {
    const extra = extraNamed(name);
    if (extra) return translate(extra.title);
    if (name === TOPOLOGY) return t.topology.title;
    return name === 'terminal' ? t.landmarks.terminals : t[name as 'lab' | 'timeline'].title;
  };
  return (
    <div className="small-page" data-front={front}>
      <NarrowTerminals />
      {names
        .filter((name) => name !== 'terminal' && shown.includes(name))
        .map((name) => (
          <div key={name} className="small-panel" inert={name !== front}>
            <PanelBoundary>
              <SidePanel kind={extraNamed(name) ? 'extra' : (name as SideKind)} name={name} />
            </PanelBoundary>
          </div>
        ))}
      <nav className="small-tabs small-switch" aria-label={t.app.drawer}>
        {names.map((name) => (
          <button type="button" key={name} aria-pressed={name === front} onClick={() => show(name)}>
            {titleOf(name)}
          </button>
        ))}
      </nav>
    </div>
  );
}
