import { lazy, Suspense } from 'react';
import { hasPicture } from '../../../course/figures';
import type { Millis } from '../../../world/time';
import { useMessages, useTranslate } from '../../messages';
import { TypeIcon } from '../../shared/ui/icons';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { TimeStrip } from '../../shared/ui/TimeStrip';
import styles from './figure.module.css';
import { Knob } from './Knob';
import { figureMessages } from './messages';
import { knobLine, lastCommand } from './script-lines';
import type { FigureState } from './use-figure';

const FigureScene = lazy(() => import('./FigureScene'));

interface Props {
  readonly figure: FigureState;
  readonly isKnobLocked?: boolean;
  /** Goes on from this moment in the terminal. Without it, that isn't offered. */
  readonly onOpen?: (position: Millis) => void;
}

/** An experiment to play with: the picture or a command's output, one knob, the command that it stands for, and time. */
export function Figure({ figure, isKnobLocked = false, onOpen }: Props) {
  const t = useMessages(figureMessages);
  const translate = useTranslate();
  const { explainer, value, run, failure, isCovered, playhead } = figure;
  const isDrawn = hasPicture(explainer);
  const line = knobLine(explainer, value, t);

  return (
    <figure
      ref={figure.ref}
      className={styles.figure}
      aria-label={translate(explainer.title)}
      aria-busy={figure.isNear && !run && !failure}
      data-figure={explainer.id}
      data-in-sight={figure.isInSight}
      data-tall={explainer.draws.includes('storage')}
    >
      {isDrawn && <Picture figure={figure} isKnobLocked={isKnobLocked} />}

      <div className={styles.controls}>
        {explainer.control !== 'cut' && (
          <Knob explainer={explainer} value={value} onTurn={figure.turnTo} isLocked={isKnobLocked} />
        )}

        <code className={styles.command}>
          {line.before}
          {line.value && <mark>{line.value}</mark>}
          {line.after}
        </code>

        {!isDrawn && <Output figure={figure} />}

        <div className={styles.footer} data-usable={!isCovered && figure.drawn !== undefined}>
          {isDrawn && <Time figure={figure} />}
          {onOpen && (
            <button
              type="button"
              className={isDrawn ? styles.open : 'icon-button'}
              aria-label={t.openInTerminal}
              title={isDrawn ? undefined : t.openInTerminal}
              onClick={() => onOpen(isDrawn ? playhead.position : Number.POSITIVE_INFINITY)}
            >
              {isDrawn ? t.openInTerminal : <TypeIcon />}
            </button>
          )}
        </div>
      </div>
    </figure>
  );
}

function Picture({ figure, isKnobLocked }: { figure: FigureState; isKnobLocked: boolean }) {
  const { explainer, isNear, run, drawn, playhead } = figure;

  return (
    <div className={styles.picture} data-stale={run !== drawn}>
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

function Output({ figure }: { figure: FigureState }) {
  const t = useMessages(figureMessages);
  const { explainer, value, run, isCovered } = figure;
  const command = lastCommand(explainer, value);

  return (
    <div className={styles.terminal}>
      {command && <code>{command}</code>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long output scrolls by keyboard */}
      <output aria-label={t.output} tabIndex={0}>
        {isCovered ? '?' : run && (run.output || t.noOutput)}
      </output>
      <RunStatus figure={figure} />
    </div>
  );
}

function Time({ figure: { drawn, playhead } }: { figure: FigureState }) {
  const t = useMessages(figureMessages);
  const moment = t.seconds((playhead.position / 1000).toFixed(1));

  return (
    <TimeStrip
      from={0}
      to={drawn?.recording?.duration ?? 0}
      position={playhead.position}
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
