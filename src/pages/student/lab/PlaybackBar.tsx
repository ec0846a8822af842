import { failureReport } from '../../../lab/grading/failure-report';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { durationText } from '../../shared/time-text';
import { labMessages } from './messages';

/** A banner above the topology while it shows an exam trial, a stress scenario or a lecture, with a button to return. */
export function PlaybackBar() {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const lab = useSession((session) => session.view.lab);
  const playback = useSession((session) => session.view.playback);
  if (!playback) return null;
  const { trial, elapsed, over } = playback;
  const result = playback.title ? undefined : lab?.exam?.faults.find(({ id }) => id === trial);
  const title = playback.title ?? result?.title;
  const time = durationText(elapsed, language);
  const failure = result?.verdict === 'failed' ? failureReport(result, language).headline : undefined;
  return (
    <div className="playback-bar">
      <span>
        <b>{trial === '' ? t.lecture : (failure ?? (title && translate(title)))}</b>{' '}
        {trial !== '' && (over && failure ? t.playbackFailed(time) : t.playback(time, over))}
      </span>
      <button type="button" className="button" onClick={() => act.watchTrial(null)}>
        {t.endPlayback}
      </button>
    </div>
  );
}
