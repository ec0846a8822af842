import { TOPICS } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { useAttempts } from './attempts';
import { drillMessages } from './messages';
import { openNewDrill } from './open-drill';
import { suggestionOf } from './suggestion';
import './drills.css';

/** Opens the drill that the student's results suggest. */
export function NextDrill() {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  const choice = suggestionOf(useAttempts(({ attempts }) => attempts));
  return (
    <div className="drill-actions">
      <button type="button" className="button primary" onClick={() => void openNewDrill(choice)}>
        {t.suggested(translate(TOPICS[choice.topic]), t.level[choice.difficulty])}
      </button>
      <a href="#drill">{t.choose}</a>
    </div>
  );
}
