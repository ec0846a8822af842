import { PARTS } from '../../../course/contents';
import { TOPICS } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { navigate } from '../pages';
import { pathMessages } from '../path/messages';
import { isTicket } from '../path/units';
import { type Attempt, useAttempts } from './attempts';
import { drillMessages } from './messages';
import { openNewDrill } from './open-drill';
import { suggestionOf } from './suggestion';
import './drills.css';

/** Opens the drill that the student's results suggest. After a unit's ticket, the course comes first. */
export function NextDrill({ attempt }: { attempt: Attempt }) {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  const choice = suggestionOf(useAttempts(({ attempts }) => attempts));
  const { toCourse } = useMessages(pathMessages);
  const endsUnit = PARTS.some(({ ticket }) => isTicket(ticket, attempt));
  return (
    <div className="drill-actions">
      {endsUnit && (
        <button type="button" className="button primary" onClick={() => navigate('#catalogue')}>
          {toCourse}
        </button>
      )}
      <button
        type="button"
        className={endsUnit ? 'button' : 'button primary'}
        onClick={() => void openNewDrill(choice)}
      >
        {t.suggested(translate(TOPICS[choice.topic]), t.level[choice.difficulty])}
      </button>
      <a href="#drill">{t.choose}</a>
    </div>
  );
}
