import { use, useMemo, useRef } from 'react';
import { SETUPS } from '../../../course/home-experiment';
import type { HomeRecordings } from '../../../engine/figures/record';
import { frameAt, unpackFrames } from '../../../engine/figures/recording';
import type { PublicView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { TimeStrip } from '../../shared/ui/TimeStrip';
import { RecordedScene } from '../figure/RecordedScene';
import { usePlayhead } from '../figure/use-playhead';
import { PAGES } from '../pages';
import { reducedMotion } from '../topology/mechanism/StageClock';
import { captionOf, isCut, isNoticed } from './caption';
import styles from './experiment.module.css';
import { loadRecordings } from './load-recordings';
import { homeMessages } from './messages';

/** Slow enough to read each caption. */
const RATE = 1.5;

function timelineOf({ unfenced, fenced }: HomeRecordings) {
  const frames = { unfenced: unpackFrames(unfenced), fenced: unpackFrames(fenced) };
  const duration = Math.min(unfenced.duration, fenced.duration);
  const whenBoth = (holds: (view: PublicView) => boolean) =>
    Math.max(...SETUPS.map((setup) => frames[setup].find(({ view }) => holds(view))?.elapsed ?? duration));

  return { frames, duration, cutAt: whenBoth(isCut), noticedAt: whenBoth(isNoticed) };
}

/** Two clusters side by side, on one clock. */
export function Experiment() {
  const t = useMessages(homeMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const root = useRef<HTMLElement>(null);
  const recordings = use(loadRecordings());
  const { frames, duration, cutAt, noticedAt } = useMemo(() => timelineOf(recordings), [recordings]);
  const { position, isPlaying, playFrom, seek, togglePlay } = usePlayhead({ duration, initial: cutAt - 1, rate: RATE });

  const isIntact = position < cutAt;
  const moment = isIntact ? t.time.before : t.time.after(((position - cutAt) / 1000).toFixed(1));
  const clusters = SETUPS.map((setup) => {
    const frame = frameAt(frames[setup], position);
    return { setup, frame, ...captionOf(frame.view, language) };
  });

  const cut = () => {
    if (reducedMotion.matches) seek(duration);
    else playFrom(cutAt);

    // On a phone, the second cluster begins below the edge of the screen.
    root.current?.scrollIntoView({ block: 'nearest', behavior: reducedMotion.matches ? 'auto' : 'smooth' });
  };

  return (
    <section className={styles.experiment} ref={root} aria-label={t.experiment}>
      {clusters.map(({ setup, frame, verdict, tone, cause }) => (
        <figure key={setup} className={styles.cluster} aria-label={t.setups[setup]}>
          <h2>{t.setups[setup]}</h2>
          <div className={styles.scene}>
            <RecordedScene frame={frame} position={position} />
          </div>
          <figcaption>
            <strong data-tone={tone}>{verdict}</strong> {cause}
          </figcaption>
        </figure>
      ))}

      <div className={styles.controls}>
        <button type="button" className={`button large ${styles.cut}`} data-intact={isIntact} onClick={cut}>
          {isIntact ? t.cut : t.cutAgain}
        </button>
        <div className={styles.time}>
          <TimeStrip
            from={0}
            to={duration}
            position={position}
            marks={[
              { at: cutAt, label: t.time.cut },
              { at: noticedAt, label: t.time.noticed },
            ]}
            isPlaying={isPlaying}
            names={{ pause: t.time.pause, slider: t.time.slider, position: moment }}
            onTogglePlay={togglePlay}
            onSeek={seek}
          />
        </div>
      </div>
      <a className={styles.learn} href="#track">
        {translate(PAGES.track.title)} <span aria-hidden="true">→</span>
      </a>

      {/* The captions change faster than a screen reader speaks, so it hears them once time stands still. */}
      <p className="spoken" role="status">
        {!isPlaying &&
          !isIntact &&
          clusters.map(({ setup, verdict, cause }) => `${t.setups[setup]}: ${verdict}. ${cause}`).join(' ')}
      </p>
    </section>
  );
}
