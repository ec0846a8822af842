import { lazy, Suspense } from 'react';
import type { PlaybackView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { durationText } from '../../shared/time-text';
import { askPlayback } from './ask';
import { finaleMessages } from './messages';
import './playback-bar.css';

const DowntimeCounter = lazy(() => import('./DowntimeCounter'));

async function debug(): Promise<void> {
  await askPlayback('debug');
  const { view, activeMachine } = useSession.getState();
  const running = Object.values(view.machines).filter(({ kind, power }) => kind === 'guest' && power === 'running');
  act.showTerminal((running.find(({ name }) => name === activeMachine) ?? running[0])?.name ?? activeMachine);
}

/** Above the topology while it shows a copy. It isn't loaded on demand, or a replay's first frames would pass for the real cluster. */
export function PlaybackBar() {
  const playback = useSession(({ view }) => view.playback);
  return playback && <Banner playback={playback} />;
}

/** Says what the stage is playing, counts the clients' downtime, and leads on from there. */
function Banner({ playback }: { playback: PlaybackView }) {
  const t = useMessages(finaleMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const { trial, result, elapsed, over, isDebugging } = playback;
  const title = playback.title ?? result?.title;
  const isFailed = result?.verdict === 'failed';
  const time = durationText(elapsed, language);
  const isFrozen = isFailed && over && !isDebugging;
  const heading = title && translate(title);
  return (
    <div className="playback-bar" data-failed={isFrozen}>
      <p>
        {trial !== '' && !isDebugging && <span className="replay-mark">{t.replay}</span>}{' '}
        <b aria-live="polite">{trial === '' ? t.lecture : heading}</b>{' '}
        <small>{trial !== '' && (isDebugging ? t.debugging : isFrozen ? t.failedCopy : t.playback(time, over))}</small>
        {playback.lacksLogs && <small> {t.unlogged}</small>}
      </p>
      <Suspense>{trial !== '' && !isFrozen && <DowntimeCounter />}</Suspense>
      {isFrozen && (
        <button type="button" className="button primary" onClick={() => debug().catch(showError)}>
          {t.debug}
        </button>
      )}
      {isFailed && !over && (
        <button type="button" className="button" onClick={() => askPlayback('skip').catch(showError)}>
          {t.skip}
        </button>
      )}
      <button type="button" className="button" onClick={() => act.watchTrial(null)}>
        {t.endPlayback}
      </button>
    </div>
  );
}
