import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { askPlayback } from './ask';
import { finaleMessages } from './messages';

/** Stands in for the verdict while the test plays. The stage may be paused or out of sight, so this can end it too. */
export default function PlayingNote() {
  const t = useMessages(finaleMessages);
  return (
    <p>
      {t.playing}{' '}
      <button type="button" className="quiet-button" onClick={() => askPlayback('skip').catch(showError)}>
        {t.showResult}
      </button>
    </p>
  );
}
