import { useMemo } from 'react';
import { failingRows, groupsByCause } from '../../../classroom/roster/causes';
import { useMessages, useTranslate } from '../../messages';
import { CauseCard } from '../../shared/cause/CauseCard';
import { labRoster } from '../gradebook/lab-roster';
import { useRecords } from '../gradebook/records';
import { currentSubmission, storedLabs } from '../gradebook/tables';
import { showFailure } from '../state';
import styles from './causes.module.css';
import { causeMessages } from './messages';
import { keyOf, type OpenResult, searchCauses, stopSearch, useCauses } from './search';

function useOpenResults(only?: string): OpenResult[] {
  const records = useRecords((state) => state.records);
  return useMemo(() => {
    const tables = storedLabs([...records.values()]);
    const rows = [...records.values()].filter((record) => 'table' in record);
    return tables
      .filter(({ lab }) => lab.id === (only ?? lab.id))
      .flatMap(({ lab }) => {
        const submissions = rows.filter(({ table }) => table === lab.id).map((row) => currentSubmission(row, tables));
        return failingRows(labRoster(lab.id, submissions, records)).map(({ name, submission: { text } }) => ({
          lab,
          name,
          text,
        }));
      });
  }, [records, only]);
}

function StudentCards({ result }: { result: OpenResult }) {
  const cards = useCauses(({ causes }) => causes.get(keyOf(result))?.cards) ?? [];

  return [...cards.entries()].map(([at, card]) => (
    <CauseCard key={at} card={card}>
      <small>{result.name}</small>
    </CauseCard>
  ));
}

/** The students who haven't passed, by the cause in their own commands. Each search takes seconds, so it starts on request. */
export function Causes({ lab: only }: { lab?: string }) {
  const words = useMessages(causeMessages);
  const translate = useTranslate();
  const results = useOpenResults(only);
  const { causes, left, of } = useCauses();
  if (results.length === 0) return null;

  const unsearched = results.filter((result) => !causes.has(keyOf(result)));
  const searched = results.filter((result) => causes.has(keyOf(result)));
  return (
    <section className={styles.causes} aria-label={words.title}>
      {[...Map.groupBy(searched, ({ lab }) => lab)].map(([lab, own]) => (
        <div key={lab.id}>
          {only === undefined && <h3>{translate(lab.title)}</h3>}
          <ul className={`class-card ${styles.groups}`}>
            {groupsByCause(own.map((result) => ({ name: result.name, cause: causes.get(keyOf(result)) ?? null }))).map(
              ({ cause, names }) => (
                <li key={cause?.label.en ?? ''}>
                  <b>{words.students(names.length)}</b>: {cause ? translate(cause.label) : words.unknown}
                  {cause ? (
                    <details>
                      <summary>{names.join(', ')}</summary>
                      {own
                        .filter(({ name }) => names.includes(name))
                        .map((result) => (
                          <StudentCards key={keyOf(result)} result={result} />
                        ))}
                    </details>
                  ) : (
                    <small>{names.join(', ')}</small>
                  )}
                </li>
              ),
            )}
          </ul>
        </div>
      ))}
      <div className={styles.actions}>
        {left > 0 && <progress aria-label={words.title} value={of - left} max={of} />}
        {(left > 0 || unsearched.length > 0) && (
          <button
            type="button"
            className="button"
            onClick={left > 0 ? stopSearch : () => searchCauses(unsearched).catch(showFailure)}
          >
            {left > 0 ? words.stop : words.find(unsearched.length)}
          </button>
        )}
      </div>
    </section>
  );
}
