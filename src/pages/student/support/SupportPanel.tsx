import { useMemo, useState } from 'react';
import { readReference, STATES, searchReference } from '../../../simulation/support/entries';
import stored from '../../../simulation/support/reference.json';
import { useMessages } from '../../messages';
import { supportMessages } from './messages';
import './support.css';

const ENTRIES = readReference(stored);
/** Rendering all of several thousand rows would delay each keystroke. */
const MOST_ROWS = 200;

/** A searchable list of what works, is harmless or is not simulated. */
export default function SupportPanel() {
  const t = useMessages(supportMessages);
  const [query, setQuery] = useState('');
  const [wanted, setWanted] = useState('');
  const found = useMemo(
    () => searchReference(ENTRIES, query).filter(({ state }) => wanted === '' || state === wanted),
    [query, wanted],
  );
  const shown = found.slice(0, MOST_ROWS);
  return (
    <div className="support">
      <div className="support-bar">
        <input
          type="search"
          aria-label={t.search}
          placeholder={t.search}
          spellCheck={false}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <select aria-label={t.state} value={wanted} onChange={(event) => setWanted(event.target.value)}>
          <option value="">{t.allStates}</option>
          {STATES.map((state) => (
            <option key={state} value={state}>
              {t.states[state]}
            </option>
          ))}
        </select>
      </div>
      <p>{t.legend}</p>
      <p role="status">{t.count(shown.length, found.length)}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t.name}</th>
            <th scope="col">{t.kind}</th>
            <th scope="col">{t.state}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ kind, of, name, state, alternative }) => (
            <tr key={`${kind} ${of} ${name} ${state}`}>
              <td>
                <code>{name}</code> <span className="support-note">{of}</span>
                {alternative && (
                  <div className="support-note">
                    {t.alternative}: <code>{alternative}</code>
                  </div>
                )}
              </td>
              <td>{t.kinds[kind]}</td>
              <td className={`support-${state}`}>{t.states[state]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
