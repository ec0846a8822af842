import { useState } from 'react';
import { ENTRIES } from '../../../course/contents';
import { GLOSSARY } from '../../../course/glossary';
import type { Entry, Term } from '../../../course/schema';
import { useMessages, useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { courseMessages } from './messages';
import { goTo } from './route';

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'center' });

/** All terms in alphabetical order. The filter matches names in both languages. */
export function Glossary({ wanted, open }: { wanted?: string; open?: (chapter: Entry) => void }) {
  const t = useMessages(courseMessages);
  const language = useSettings((settings) => settings.language);
  const [filter, setFilter] = useState('');
  const matches = ({ name, also, avoid }: Term) =>
    [name.en, name.ko, ...also, ...avoid].some((each) => each.toLowerCase().includes(filter.trim().toLowerCase()));
  const terms = GLOSSARY.filter(matches).sort((a, b) => a.name[language].localeCompare(b.name[language], language));
  return (
    <>
      <input
        type="search"
        className="course-input"
        aria-label={t.findTerm}
        placeholder={t.findTerm}
        onChange={({ target }) => setFilter(target.value)}
      />
      {terms.length === 0 && <p className="empty">{t.noTerms}</p>}
      <dl className="course-glossary">
        {terms.map((term) => (
          <div key={term.id} aria-current={term.id === wanted} ref={term.id === wanted ? reveal : undefined}>
            <dt>{term.name[language]}</dt>
            <dd>
              <Definition term={term} open={open} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}

interface DefinitionProps {
  readonly term: Term;
  readonly current?: Entry;
  readonly open?: (chapter: Entry) => void;
}

/** A term's definition and a link to the chapter that teaches it, unless that is the `current` one. */
export function Definition({ term: { name, definition, chapter }, current, open = goTo }: DefinitionProps) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const entry = ENTRIES.find(({ id }) => id === chapter);
  return (
    <>
      <p>
        {translate(name) !== name.en && <span lang="en">({name.en}) </span>}
        {translate(definition)}
      </p>
      {entry && entry !== current && (
        <button type="button" className="quiet-button" onClick={() => open(entry)}>
          {t.taughtIn(translate(entry.title))}
        </button>
      )}
    </>
  );
}
