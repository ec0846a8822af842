import { useEffect, useRef, useState } from 'react';
import { chosenOf, chosenRows, isBuild, withDemandToggled } from '../../../authoring/scenario/edit';
import type { Comparison, Row, Scenario, Ticket } from '../../../authoring/scenario/model';
import { isDiscreet } from '../../../authoring/scenario/puzzle';
import { LANGUAGES } from '../../../text/translated';
import { useTranslate } from '../../messages';
import { Choice } from '../../shared/notebook/Choice';
import { useSettings } from '../../shared/state/settings';
import { OpenDemands } from './OpenDemands';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { changeScenario } from './step-actions';
import { withTicket } from './tickets';
import { useStepMessages } from './use-step-messages';

export function TicketStep({ scenario, comparison }: { scenario: Scenario; comparison?: Comparison }) {
  const { tickets } = scenario;
  const t = useStepMessages();
  const [language, setLanguage] = useState(() => {
    const own = useSettings.getState().language;
    return [own, ...LANGUAGES].find((each) => tickets[each]) ?? own;
  });
  const titleField = useRef<HTMLInputElement>(null);
  const { title = '', text = '' } = tickets[language] ?? {};

  useEffect(() => titleField.current?.focus(), []);

  const write = (ticket: Ticket) => {
    const written = withTicket(tickets, language, ticket);
    setLanguage(written.language);
    changeScenario((latest) => ({ ...latest, tickets: written.tickets }));
  };

  const languages = <Choice values={LANGUAGES} names={t.languages} chosen={language} choose={setLanguage} />;

  return (
    <Screen title={t.whatStudentsRead} tools={languages}>
      <p className="soft">{t.ticketNote}</p>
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
      {!isBuild(scenario) && (
        <label>
          <input
            type="checkbox"
            checked={!isDiscreet(scenario)}
            onChange={({ target }) =>
              changeScenario((latest) => ({ ...latest, puzzle: { showsMore: target.checked } }))
            }
          />{' '}
          {t.showsMore}
        </label>
      )}
      {comparison && <Demanded rows={chosenRows(scenario, comparison.rows)} />}
      {comparison && <OpenDemands offers={comparison.rows.flatMap((row) => offersOf(scenario, row))} />}
    </Screen>
  );
}

/** The values and names that the repair brings, and that no outcome depends on. */
function offersOf(scenario: Scenario, row: Row) {
  const open = row.actions ? [] : row.demands.filter(({ differs, isDefault }) => differs && !isDefault);

  return open.map(({ id, text }) => ({
    key: id,
    text,
    isTaken: chosenOf(scenario, row).includes(id),
    toggle: () => changeScenario((latest) => withDemandToggled(latest, row, id)),
  }));
}

/** A right repair fails if the test demands something that the ticket doesn't ask for. */
function Demanded({ rows }: { rows: readonly Row[] }) {
  const t = useStepMessages();
  const translate = useTranslate();

  const items = rows.flatMap(({ id, name, actions, demands }) => {
    const texts = demands.flatMap(({ text, differs }) => (differs || id === 'set-up' ? translate(text) : []));
    return texts.length > 0 ? { id, fault: actions && translate(name), texts } : [];
  });
  if (items.length === 0) return null;

  return (
    <div className={styles.demanded}>
      <p className="soft">{t.demanded}</p>
      <ul>
        {items.map(({ id, fault, texts }) => (
          <li key={id}>
            {fault && <b>{fault}: </b>}
            {texts.join(' · ')}
          </li>
        ))}
      </ul>
    </div>
  );
}
