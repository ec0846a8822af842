import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { durationText } from '../../shared/time-text';

const LECTURE = { ko: '강사의 클러스터', en: 'The lecturer’s cluster' };

/** Says above the picture that it shows a trial of the exam or a lecture, and leads back. */
export function ScreeningBar() {
  const words = useMessages().lab;
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const lab = useSession((session) => session.view.lab);
  if (!lab?.playback) return null;
  const { trial, elapsed, over } = lab.playback;
  const title = trial === '' ? LECTURE : lab.exam?.faults.find(({ id }) => id === trial)?.title;
  return (
    <div className="screening">
      <span>
        <b>{title && translate(title)}</b> {trial !== '' && words.screening(durationText(elapsed, language), over)}
      </span>
      <button type="button" className="button" onClick={() => act.watchTrial(null)}>
        {words.endScreening}
      </button>
    </div>
  );
}
