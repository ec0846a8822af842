import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import type { Language } from '../../../text/translated';
import { catalogueMessages } from '../catalogue/messages';
import { LabRow, Row } from '../catalogue/rows';
import { pathMessages } from './messages';
import styles from './path.module.css';
import { type Item, type Ticket, tally, type Unit } from './units';

interface Props {
  readonly units: readonly Unit[];
  readonly current: Item | undefined;
  readonly marks: Marks;
  readonly isUnfolded: boolean;
  readonly language: Language;
  readonly openTicket: (ticket: Ticket) => void;
}

/** The units with their progress. Only the one that the learner is in begins unfolded. */
export function UnitList({ units, current, marks, isUnfolded, language, openTicket }: Props) {
  const t = pathMessages[language];
  const { duration, done: completed, questions } = catalogueMessages[language];

  const rowOf = (item: Item) => {
    const common = { language, isCurrent: item === current, minutes: item.minutes, isDone: item.isDone };
    if (item.kind === 'lab')
      return (
        <LabRow
          key={item.lab.id}
          lab={item.lab}
          mark={entryOf(marks, item.lab.id)}
          language={language}
          isCurrent={item === current}
        />
      );
    if (item.kind === 'ticket')
      return (
        <Row
          {...common}
          key="the ticket"
          kind="ticket"
          target={() => openTicket(item)}
          label={<span className="site-badge">{t.ticket.label}</span>}
          title={t.ticket.title}
          status={ticketStatus(item, language)}
        />
      );
    const { entry } = item;
    const { done, of } = item.questions;
    return (
      <Row
        {...common}
        key={`chapter ${entry.id}`}
        kind="chapter"
        target={`#course=${entry.id}`}
        label={t.read}
        title={entry.title[language]}
        difficulty={entry.difficulty}
        status={item.isDone ? completed : done > 0 ? questions(done, of) : null}
      />
    );
  };

  return (
    <ol className={styles.units}>
      {units.map(({ title, items }, at) => {
        const { done, of, minutesLeft } = tally(items);
        const isCurrent = current !== undefined && items.includes(current);
        return (
          <li key={title.en}>
            <details
              className={styles.unit}
              open={isUnfolded || isCurrent}
              data-current={isCurrent}
              data-done={done === of}
            >
              <summary className={styles.summary}>
                <span className={styles.number}>{done === of ? '✓' : at + 1}</span>
                <h2>
                  {title[language]} {isCurrent && <span className="site-badge is-accent">{t.here}</span>}
                </h2>
                <span className={styles.count}>
                  <progress value={done} max={of} aria-hidden="true" />
                  {done}/{of}
                </span>
                <span className={styles.left}>{done === of ? completed : t.left(duration(minutesLeft))}</span>
              </summary>
              <ul className={styles.items}>{items.map(rowOf)}</ul>
            </details>
          </li>
        );
      })}
    </ol>
  );
}

function ticketStatus({ isDone, latest }: Ticket, language: Language): string | null {
  const { ticket } = pathMessages[language];
  if (isDone) return ticket.solved;
  if (!latest) return null;
  return ticket[latest.outcome === 'solved' ? 'hinted' : latest.outcome];
}
