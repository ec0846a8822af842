import { useEffect, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { onShowTerminal, onShowTopology } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { TerminalPanel } from '../../shared/terminals/TerminalPanel';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { StateMark } from '../../shared/ui/StateMark';
import { EXTRAS, useRequestedExtra } from './extras';
import { COURSE_MACHINES } from './presets';
import { type SideKind, SidePanel } from './SidePanel';

const DRAWERS: readonly SideKind[] = ['lab', 'picture', 'timeline'];

/** The layout below 900 px, where three columns don't fit: one tabbed terminal and a drawer for everything else. */
export function NarrowLayout() {
  const t = useMessages();
  const active = useSession((session) => session.activeMachine);
  const machines = useSession((session) => session.view.machines);
  const [drawer, setDrawer] = useState<SideKind | null>('lab');
  const names = Object.keys(machines).length > 0 ? Object.keys(machines) : COURSE_MACHINES;
  const machine = names.includes(active) ? active : (names[0] ?? active);

  const translated = useTranslate();
  const asked = useRequestedExtra((extras) => extras.asked);
  const extra = asked && EXTRAS[asked.name];
  useEffect(() => {
    if (asked) setDrawer('extra');
  }, [asked]);
  // Switch to the lab drawer when a lab is opened from the course.
  useEffect(
    () =>
      useSession.subscribe(({ view }, before) => {
        if (view.lab && view.lab.id !== before.view.lab?.id && before.actions > 0) setDrawer((open) => open && 'lab');
      }),
    [],
  );

  useEffect(() => {
    onShowTerminal(() => setDrawer(null));
    onShowTopology(() => setDrawer('picture'));
  }, []);

  return (
    <div className="small-page">
      <nav className="small-tabs" aria-label={t.landmarks.terminals}>
        {names.map((name) => {
          const state = machines[name]?.state;
          return (
            <button
              type="button"
              key={name}
              aria-pressed={name === machine}
              onClick={() => useSession.setState({ activeMachine: name })}
            >
              {state && <StateMark state={state} label={t.state[state]} />}
              {name}
            </button>
          );
        })}
      </nav>
      <div className="small-terminal">
        <PanelBoundary key={machine}>
          <TerminalPanel machine={machine} visible />
        </PanelBoundary>
      </div>
      <div className="small-drawer">
        <nav className="small-tabs" aria-label={t.app.drawer}>
          {DRAWERS.concat(extra ? 'extra' : []).map((name) => (
            <button
              type="button"
              key={name}
              aria-expanded={drawer === name}
              onClick={() => setDrawer(drawer === name ? null : name)}
            >
              {name === 'extra' ? extra && translated(extra.title) : t[name].title}
            </button>
          ))}
        </nav>
        {drawer && (
          <div className="small-drawer-body">
            <PanelBoundary key={drawer}>
              <SidePanel kind={drawer} name={asked?.name ?? ''} />
            </PanelBoundary>
          </div>
        )}
      </div>
    </div>
  );
}
