import { useEffect, useRef, useState } from 'react';
import type { Scenario, Ticket } from '../../../authoring/scenario/model';
import { LANGUAGES } from '../../../text/translated';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { changeScenario } from './step-actions';

export function TicketStep({ tickets }: Pick<Scenario, 'tickets'>) {
  const t = useMessages(scenarioMessages);
  const [language, setLanguage] = useState(() => {
    const own = useSettings.getState().language;
    return [own, ...LANGUAGES].find((each) => tickets[each]) ?? own;
  });
  const titleField = useRef<HTMLInputElement>(null);
  const { title = '', text = '' } = tickets[language] ?? {};

  useEffect(() => titleField.current?.focus(), []);

  const write = (ticket: Ticket) => {
    const { [language]: _replaced, ...others } = tickets;
    const isEmpty = ticket.title === '' && ticket.text === '';
    changeScenario((scenario) => ({ ...scenario, tickets: isEmpty ? others : { ...others, [language]: ticket } }));
  };

  const languages = (
    <span className="segmented">
      {LANGUAGES.map((each) => (
        <button key={each} type="button" aria-pressed={each === language} onClick={() => setLanguage(each)}>
          {t.languages[each]}
        </button>
      ))}
    </span>
  );

  return (
    <Screen title={t.whatStudentsRead} tools={languages}>
      <p className={styles.hint}>{t.ticketNote}</p>
      <div className={styles.ticket}>
        <label htmlFor="ticket-title">{t.title}</label>
        <input
          id="ticket-title"
          ref={titleField}
          lang={language}
          value={title}
          onChange={({ target }) => write({ title: target.value, text })}
        />
        <label htmlFor="ticket-text">{t.text}</label>
        <textarea
          id="ticket-text"
          lang={language}
          value={text}
          onChange={({ target }) => write({ title, text: target.value })}
        />
      </div>
    </Screen>
  );
}
