import { useState } from 'react';
import type { Story } from '../../../incidents/incident';
import type { TopicLine } from '../../../incidents/story/topics';
import { clockText, dateText } from '../../../incidents/time-text';
import { useMessages, useTranslate } from '../../messages';
import { incidentMessages } from './messages';
import { goTo, useIncident } from './session';

/** How many events are added to the list at a time. */
const BATCH = 200;

/** The events, by topic or in order. Each leads to its step. */
export function StoryPanel({ story }: { story: Story }) {
  const t = useMessages(incidentMessages);
  const translate = useTranslate();
  const { events, topics, turningPoint } = story;
  const [isInOrder, setInOrder] = useState(false);
  const [span, setSpan] = useState(() => {
    const centre = turningPoint ? events.indexOf(turningPoint) : events.length;
    return { from: Math.max(0, centre - BATCH / 2), to: centre + BATCH };
  });
  const more = (label: string, show: () => void) => (
    <button type="button" className="incident-more" onClick={show}>
      {label}
    </button>
  );
  return (
    <section className="incident-panel incident-story" aria-label={t.story}>
      <div className="incident-bar">
        <h2>{t.story}</h2>
        <div className="incident-switch">
          {[false, true].map((choice) => (
            <button
              type="button"
              key={String(choice)}
              aria-pressed={choice === isInOrder}
              onClick={() => setInOrder(choice)}
            >
              {choice ? t.inOrder : t.byTopic}
            </button>
          ))}
        </div>
      </div>
      <div className="incident-scroll">
        {events.length === 0 && <p>{t.noEvents}</p>}
        {isInOrder ? (
          <>
            {span.from > 0 && more(t.earlier, () => setSpan({ ...span, from: Math.max(0, span.from - BATCH) }))}
            <EventList story={story} lines={events.slice(span.from, span.to).map((event) => ({ event, count: 1 }))} />
            {span.to < events.length && more(t.later, () => setSpan({ ...span, to: span.to + BATCH }))}
          </>
        ) : (
          topics.map(({ topic, title, lines, omitted }) => (
            <div key={topic}>
              <h3>{translate(title)}</h3>
              <EventList story={story} lines={lines} />
              {omitted > 0 && more(t.omitted(omitted), () => setInOrder(true))}
            </div>
          ))
        )}
      </div>
    </section>
  );
}

function EventList({ story: { zone, events, steps }, lines }: { story: Story; lines: readonly TopicLine[] }) {
  const t = useMessages(incidentMessages);
  const translate = useTranslate();
  const current = useIncident(({ step }) => step);
  const isOneDay = dateText(events[0]?.time ?? 0, zone) === dateText(events.at(-1)?.time ?? 0, zone);
  return (
    <ol className="incident-events">
      {lines.map(({ event: { time, step, text, isTrouble, evidence }, count }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two events may be alike, and the items have no state
        <li key={at}>
          <button
            type="button"
            className={isTrouble ? 'is-trouble' : undefined}
            aria-current={step === current && steps.length > 0 ? 'step' : undefined}
            onClick={() => goTo(step, time, evidence)}
          >
            <time>
              {isOneDay ? '' : `${dateText(time, zone).slice(5)} `}
              {clockText(time, zone)}
            </time>
            <span>
              {translate(text)} {count > 1 && t.times(count)}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
