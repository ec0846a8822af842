import { useState } from 'react';
import { ENTRIES, furtherLabs, labsAfter, ORDERS, partsOf } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import type { LabSummary } from '../../../engine/ports';
import { useMessages, useTranslate } from '../../messages';
import { ManualButton } from '../../shared/manual/ManualButton';
import { useSession } from '../../shared/state/session';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { courseMessages } from '../course/messages';
import { recordOrder, useProgress } from '../course/progress';
import { PAGES } from '../pages';
import { catalogueMessages } from './messages';
import { ChapterRow, LabRow } from './rows';
import './catalogue.css';
import { entryOf } from '../../../kernel/records';

const FILTERS = ['all', 'chapters', 'labs'] as const;
type Filter = (typeof FILTERS)[number];

/** Every chapter and lab with the user's progress, in the order that the user has chosen. */
export default function CataloguePage() {
  const t = useMessages(catalogueMessages);
  const course = useMessages(courseMessages);
  const translate = useTranslate();
  const progress = useProgress();
  const labs = useSession(({ view }) => view.labs);
  const marks = useSession(({ view }) => view.marks);
  const [filter, setFilter] = useState<Filter>('all');

  const named = (ids: readonly string[]) => ids.flatMap((id) => labs.filter((lab) => lab.id === id));
  const labsOf = (entries: readonly Entry[]) => named(entries.flatMap((entry) => labsAfter(entry, progress.order)));
  const outside = labs.filter(({ id }) => !ENTRIES.some((entry) => entry.labs.includes(id)));
  const others = [...named(furtherLabs(progress.order)), ...outside];
  const labRows = (shown: readonly LabSummary[]) =>
    filter === 'chapters' ? [] : shown.map((lab) => <LabRow key={lab.id} lab={lab} mark={entryOf(marks, lab.id)} />);
  const minutesOf = (entries: readonly Entry[]) =>
    (filter === 'labs' ? 0 : entries.reduce((sum, { minutes }) => sum + minutes, 0)) +
    (filter === 'chapters' ? 0 : labsOf(entries).reduce((sum, { duration = 0 }) => sum + duration, 0));

  const last = ENTRIES.find(({ id }) => id === progress.chapter);
  const parts = partsOf(progress.order);
  const ordered = parts.flatMap(({ chapters }) => chapters);
  const next = last ?? ordered[0];
  return (
    <div className="site-content catalogue">
      <div className="site-heading">
        <h1>{t.title}</h1>
        <ToolChoice />
      </div>
      <p className="site-lead">{t.lead(ENTRIES.length)}</p>
      <div className="catalogue-bar">
        {next && (
          <a className="button primary" href={`#course=${next.id}`}>
            {last ? t.resume : t.begin}: {translate(next.title)}
          </a>
        )}
        <ManualButton className="button" tutorial="students" />
        <a className="button" href="#course=glossary">
          {t.glossary}
        </a>
        <a className="button" href="#skills">
          {translate(PAGES.skills.title)}
        </a>
        <span className="bar-space" />
        <fieldset className="site-switch" aria-label={course.order}>
          {ORDERS.map((order) => (
            <button
              type="button"
              key={order}
              aria-pressed={order === progress.order}
              onClick={() => recordOrder(order)}
            >
              {course.orders[order]}
            </button>
          ))}
        </fieldset>
        <fieldset className="site-switch" aria-label={t.show}>
          {FILTERS.map((name) => (
            <button type="button" key={name} aria-pressed={name === filter} onClick={() => setFilter(name)}>
              {t.filters[name]}
            </button>
          ))}
        </fieldset>
      </div>
      {parts
        .filter(({ chapters }) => filter !== 'labs' || labsOf(chapters).length > 0)
        .map(({ title, chapters }) => (
          <section key={title.en} className="catalogue-part">
            <header>
              <h2>{translate(title)}</h2>
              <p>{t.duration(minutesOf(chapters))}</p>
            </header>
            <ul>
              {chapters.flatMap((entry) => [
                filter !== 'labs' && (
                  <ChapterRow key={`chapter ${entry.id}`} entry={entry} number={ordered.indexOf(entry) + 1} />
                ),
                ...labRows(labsOf([entry])),
              ])}
            </ul>
          </section>
        ))}
      {labRows(others).length > 0 && (
        <section className="catalogue-part">
          <header>
            <h2>{t.otherLabs}</h2>
          </header>
          <ul>{labRows(others)}</ul>
        </section>
      )}
    </div>
  );
}
