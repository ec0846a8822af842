import type { Hint } from '../../../../engine/ports';
import { useMessages, useTranslate } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { causeMessages } from './messages';
import '../result-parts.css';

const cancel = () => void engine().ask('lab.cancelHint', null).catch(showError);

/** A step of a hint that is still being looked for. */
export function SearchProgress({ hint: { text, progress } }: { hint: Hint }) {
  const t = useMessages(causeMessages);
  const label = useTranslate()(text);

  return (
    <div className="search-progress" aria-live="off">
      <p className="goal-reason">{label}</p>
      <progress value={progress?.done || undefined} max={progress?.of || undefined} aria-label={label} />
      <button type="button" className="quiet-button" onClick={cancel}>
        {t.cancel}
      </button>
    </div>
  );
}
