import type { PlaybackView } from '../../../engine/view';
import { downtimeAt } from '../../../views/account/account-view';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { durationText } from '../../shared/time-text';
import { askPlayback } from './ask';
import { downtimeText } from './downtime-text';
import { finaleMessages } from './messages';
import './finale.css';

async function debug(): Promise<void> {
  await askPlayback('debug');
  const { view, activeMachine } = useSession.getState();
  const running = Object.values(view.machines).filter(({ kind, power }) => kind === 'guest' && power === 'running');
  act.showTerminal((running.find(({ name }) => name === activeMachine) ?? running[0])?.name ?? activeMachine);
}

/** Says what the stage is playing, counts the clients' downtime, and leads on from there. */
export default function PlaybackBanner({ playback }: { playback: PlaybackView }) {
  const t = useMessages(finaleMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const { trial, result, elapsed, over, isDebugging } = playback;
  const title = playback.title ?? result?.title;
  const isFailed = result?.verdict === 'failed';
  const time = durationText(elapsed, language);
  const isFrozen = isFailed && over && !isDebugging;
  // The lab's panel says which test failed and why, and the headline what is wrong.
  const heading = title && translate(title);
  return (
    <div className="playback-bar" data-failed={isFrozen}>
      <p title={isFrozen ? heading : undefined}>
        <b aria-live="polite" className={isFrozen ? 'spoken' : undefined}>
          {trial === '' ? t.lecture : isFrozen ? t.failedTest(heading ?? '') : heading}
        </b>{' '}
        <small>{trial !== '' && (isDebugging ? t.debugging : isFrozen ? t.failedCopy : t.playback(time, over))}</small>
        {playback.lacksLogs && <small> {t.unlogged}</small>}
      </p>
      {trial !== '' && !isFrozen && <DowntimeCounter />}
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

function DowntimeCounter() {
  const t = useMessages(finaleMessages);
  const language = useSettings((settings) => settings.language);
  const account = useSession(({ view }) => view.account);
  const now = useSession(({ view }) => view.clock.now);
  const downtime = account && downtimeAt(account, now);
  if (!downtime) return null;
  return (
    <span className="downtime-counter" role="timer" data-down={downtime.isDown}>
      <strong>{downtimeText(downtime.ms, language)}</strong> <small>{downtime.isDown ? t.downNow : t.downtime}</small>
    </span>
  );
}
