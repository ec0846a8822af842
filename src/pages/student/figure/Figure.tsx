import { lazy, Suspense } from 'react';
import { hasLanes } from '../../../course/figures';
import { focusOf } from '../../../course/focus';
import type { Millis } from '../../../world/time';
import { useMessages, useTranslate } from '../../messages';
import { TypeIcon } from '../../shared/ui/icons';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { TimeStrip } from '../../shared/ui/TimeStrip';
import styles from './figure.module.css';
import { Knob } from './Knob';
import { figureMessages } from './messages';
import { knobLine } from './script-lines';
import type { FigureState } from './use-figure';

const FigureScene = lazy(() => import('./FigureScene'));
const FigureLanes = lazy(() => import('./FigureLanes'));

interface Props {
  readonly figure: FigureState;
  readonly isKnobLocked?: boolean;
  /** Goes on from this moment in the terminal. Without it, that isn't offered. */
  readonly onOpen?: (position: Millis) => void;
}

/** An experiment to play with: the picture, one knob, the command that it stands for, and time. */
export function Figure({ figure, isKnobLocked = false, onOpen }: Props) {
  const t = useMessages(figureMessages);
  const translate = useTranslate();
  const { explainer, value, run, failure, isCovered, playhead } = figure;
  const line = knobLine(explainer, value, t);

  return (
    <figure
      ref={figure.ref}
      className={styles.figure}
      aria-label={translate(explainer.title)}
      aria-busy={figure.isNear && !run && !failure}
      data-figure={explainer.id}
      data-in-sight={figure.isInSight}
      data-tall={explainer.draws.includes('storage') || (explainer.draws.includes('sites') && hasLanes(explainer))}
    >
      <div
        className={styles.stage}
        data-lanes={hasLanes(explainer)}
        data-focus={focusOf(explainer.draws) !== undefined}
        data-stale={run !== figure.drawn}
      >
        <Picture figure={figure} isKnobLocked={isKnobLocked} />
        {figure.drawn?.lanes && (
          <PanelBoundary>
            <Suspense>
              <FigureLanes figure={figure} lanes={figure.drawn.lanes} />
            </Suspense>
          </PanelBoundary>
        )}
      </div>

      <div className={styles.controls}>
        {explainer.control !== 'cut' && (
          <Knob
            explainer={explainer}
            value={value}
            onTurn={figure.turnTo}
            isLocked={isKnobLocked}
            tried={figure.tried}
          />
        )}

        <code className={styles.command}>
          {line.before}
          {line.value && <mark>{line.value}</mark>}
          {line.after}
        </code>

        <div className={styles.footer} data-usable={!isCovered && figure.drawn !== undefined}>
          {!hasLanes(explainer) && <Time figure={figure} />}
          {onOpen && (
            <button
              type="button"
              className={styles.open}
              aria-label={t.openInTerminal}
              title={t.openInTerminal}
              onClick={() => onOpen(playhead.position)}
            >
              <TypeIcon /> {t.terminal}
            </button>
          )}
        </div>
      </div>
    </figure>
  );
}

function Picture({ figure, isKnobLocked }: { figure: FigureState; isKnobLocked: boolean }) {
  const { explainer, isNear, drawn, playhead } = figure;

  return (
    <div className={styles.picture}>
      {isNear && drawn?.recording && (
        <PanelBoundary>
          <Suspense fallback={<Waiting />}>
            <FigureScene
              explainer={explainer}
              recording={drawn.recording}
              position={playhead.position}
              isPlaying={playhead.isPlaying}
              value={figure.value}
              onTurn={isKnobLocked ? undefined : figure.turnTo}
            />
          </Suspense>
        </PanelBoundary>
      )}
      <RunStatus figure={figure} />
    </div>
  );
}

function Time({ figure: { drawn, playhead, isCovered } }: { figure: FigureState }) {
  const t = useMessages(figureMessages);
  const moment = t.seconds((playhead.position / 1000).toFixed(1));

  return (
    <TimeStrip
      from={0}
      to={drawn?.recording?.duration ?? 0}
      position={playhead.position}
      marks={isCovered ? [] : drawn?.events.map((at) => ({ at }))}
      isPlaying={playhead.isPlaying}
      names={{ pause: t.pause, slider: t.time, position: moment }}
      onTogglePlay={playhead.togglePlay}
      onSeek={playhead.seek}
    >
      <span className={styles.moment} aria-hidden="true">
        {moment}
      </span>
    </TimeStrip>
  );
}

function RunStatus({ figure: { isNear, run, failure, retry } }: { figure: FigureState }) {
  const t = useMessages(figureMessages);
  if (!failure) return isNear && !run && <Waiting />;

  return (
    <div className={styles.status} role="alert">
      <span title={failure.message}>{t.failed}</span>
      <button type="button" className="button" onClick={retry}>
        {t.retry}
      </button>
    </div>
  );
}

/** Its style hides it during a short wait. */
function Waiting() {
  const t = useMessages(figureMessages);

  return (
    <div className={`${styles.status} ${styles.waiting}`}>
      <span className="spinner" /> {t.simulating}
    </div>
  );
}
