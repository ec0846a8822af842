import { type CSSProperties, useEffect, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { onShowTerminal, onShowTopology } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { useSize } from '../../shared/ui/use-size';
import { DangerBanner } from '../bar/DangerBanner';
import { usePresenting } from '../classroom/presenting';
import { EXTRAS, type ExtraName, extraNamed } from './extras';
import { GoalStrip } from './GoalStrip';
import { hasText } from './has-text';
import { NarrowTerminals } from './NarrowTerminals';
import { isOpen, useRequestedPanel } from './panels';
import { type SideKind, SidePanel } from './SidePanel';
import { terminalHeight } from './screen';
import { TIMELINE, TOPOLOGY } from './tabs';
import { useIsTimeShown } from './time-shown';
import { UnderTerminalsPlace } from './UnderTerminals';
import '../../shared/ui/small-tabs.css';
import './narrow.css';

/** In CSS pixels: a tablet held upright, which has room for the panel and the stage below a whole terminal. */
const STAGE_WIDTH_MIN = 600;
const STAGE_HEIGHT_MIN = 860;
/** Room for the terminal above a panel, as in the frame of an LMS. */
const SPLIT_WIDTH_MIN = 600;
const SPLIT_HEIGHT_MIN = 420;

/** The layout below 900 px: one panel at a time, chosen from a bar. A tablet keeps the terminal above it. */
export function NarrowLayout() {
  const t = useMessages();
  const translate = useTranslate();
  const { asked } = useRequestedPanel();
  // Panels stay mounted once shown, so that a text keeps its scroll position while a command is typed.
  const [shown, setShown] = useState([asked?.name ?? 'lab']);
  const [show] = useState(() => (name: string) => setShown((all) => [name, ...all.filter((each) => each !== name)]));
  const fontSize = useSettings((settings) => settings.fontSize);
  const isPresenting = usePresenting();
  const isTextShown = useSession(({ view }) => hasText(view, isPresenting));
  const isTimeShown = useIsTimeShown();
  const [page, { width, height }] = useSize<HTMLDivElement>();
  // A text that says "click the line" needs the line in sight.
  const hasStage = width >= STAGE_WIDTH_MIN && height >= STAGE_HEIGHT_MIN;
  const isSingle = width < SPLIT_WIDTH_MIN || height < SPLIT_HEIGHT_MIN;
  const extras = (Object.keys(EXTRAS) as ExtraName[]).filter((name) => shown.includes(name) && isOpen(name));
  const names = [...extras, ...(isTextShown ? ['lab'] : []), 'terminal', TOPOLOGY, ...(isTimeShown ? [TIMELINE] : [])];
  const choices = hasStage ? names.filter((name) => name !== TOPOLOGY && name !== 'terminal') : names;
  const front = shown.find((name) => choices.includes(name)) ?? (isTextShown ? 'lab' : 'terminal');
  const isStage = (name: string) => hasStage && name === TOPOLOGY;

  useEffect(() => {
    if (asked) show(asked.name);
  }, [asked, show]);
  useEffect(() => {
    onShowTerminal(() => {
      if (isSingle) show('terminal');
    });
    onShowTopology(() => show(TOPOLOGY));
  }, [show, isSingle]);

  const titleOf = (name: string) => {
    const extra = extraNamed(name);
    if (extra) return translate(extra.title);
    if (name === TOPOLOGY) return t.topology.title;
    return name === 'terminal' ? t.landmarks.terminals : t[name as 'lab' | 'timeline'].title;
  };
  return (
    <div
      className="small-page"
      ref={page}
      data-front={front}
      data-single={isSingle}
      data-stage={hasStage}
      style={{ '--terminal-height': `${terminalHeight({ width, height, fontSize })}px` } as CSSProperties}
    >
      <NarrowTerminals>{front === 'terminal' && <GoalStrip />}</NarrowTerminals>
      {names
        .filter((name) => name !== 'terminal' && (shown.includes(name) || name === front || isStage(name)))
        .map((name) => (
          <div key={name} className="small-panel" data-panel={name} inert={name !== front && !isStage(name)}>
            <PanelBoundary>
              <SidePanel kind={extraNamed(name) ? 'extra' : (name as SideKind)} name={name} />
            </PanelBoundary>
          </div>
        ))}
      <UnderTerminalsPlace />
      {!hasStage && front !== TOPOLOGY && <DangerBanner />}
      <nav className="small-tabs small-switch" aria-label={t.app.drawer} hidden={choices.length < 2}>
        {choices.map((name) => (
          <button type="button" key={name} aria-pressed={name === front} onClick={() => show(name)}>
            {titleOf(name)}
          </button>
        ))}
      </nav>
    </div>
  );
}
