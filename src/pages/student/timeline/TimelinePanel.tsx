import { useEffect, useState } from 'react';
import type { BranchName } from '../../../engine/views/view';
import type { HistoryEntry } from '../../../world/history';
import { useMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { ListIcon } from '../../shared/ui/icons';
import { type Range, zoomed } from './axis';
import { Causes } from './Causes';
import { EventList } from './EventList';
import { entryText, toneOf } from './entry-text';
import { Futures } from './Futures';
import { Lanes } from './Lanes';
import { lookAt } from './look';
import { timelineMessages } from './messages';
import { shareRun, useShared } from './share';
import { useCourses } from './use-courses';
import './timeline.css';

interface Selected {
  readonly entry: HistoryEntry;
  readonly branch: BranchName;
}

/** What happened: a lane for each machine, or a list; the moment that is shown, and the way on from there. */
export function TimelinePanel() {
  const page = useMessages();
  const words = useMessages(timelineMessages);
  const courses = useCourses();
  const course = useSession((session) => session.view.course);
  const [asList, setAsList] = useState(false);
  const [comparing, setComparing] = useState(false);
  const [range, setRange] = useState<Range | null>(null);
  const [selected, setSelected] = useState<Selected | null>(null);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another course has other events
  useEffect(() => {
    setRange(null);
    setSelected(null);
  }, [course]);

  const present = courses?.present;
  const whole = present && {
    from: present.history[0]?.time ?? present.start,
    to: Math.max(present.end, courses.other?.end ?? 0),
  };
  const zoom = (factor: number) => {
    const { past, clock } = useSession.getState().view;
    if (whole) setRange(zoomed(range ?? whole, whole, factor, past?.time ?? clock.now));
  };
  return (
    <section className="timeline-panel" aria-label={page.landmarks.timeline}>
      <header className="timeline-head">
        <Present />
        {!asList && courses?.other && (
          <button
            type="button"
            className="bar-button"
            aria-pressed={comparing}
            onClick={() => setComparing(!comparing)}
          >
            {words.compare}
          </button>
        )}
        {!asList && (
          <span className="timeline-zoom">
            <button
              type="button"
              className="bar-button"
              title={`${words.zoomOut} (−)`}
              aria-label={words.zoomOut}
              onClick={() => zoom(2)}
            >
              −
            </button>
            <button
              type="button"
              className="bar-button"
              title={`${words.zoomIn} (+)`}
              aria-label={words.zoomIn}
              onClick={() => zoom(0.5)}
            >
              +
            </button>
          </span>
        )}
        <button
          type="button"
          className="bar-button"
          aria-pressed={asList}
          aria-label={words.asList}
          title={words.asList}
          onClick={() => setAsList(!asList)}
        >
          <ListIcon />
        </button>
      </header>
      {asList || !courses ? (
        <EventList history={present?.history ?? []} />
      ) : (
        <div className="lanes-box">
          {comparing && courses.other && <Futures />}
          <Lanes
            courses={courses}
            range={range}
            setRange={setRange}
            selected={selected?.entry ?? null}
            select={(entry, branch) => setSelected({ entry, branch })}
          />
        </div>
      )}
      {!asList && selected && courses && (
        <Chosen
          {...selected}
          history={(selected.branch === 'other' && courses.other?.history) || courses.present.history}
          close={() => setSelected(null)}
        />
      )}
    </section>
  );
}

/** Where the page looks: at the present, which can be shared, or at a moment from which one can go on. */
function Present() {
  const words = useMessages(timelineMessages);
  const past = useSession((session) => session.view.past);
  const epoch = useSession((session) => session.view.clock.epoch);
  const shared = useShared();
  const isPast = past !== null;

  useEffect(() => {
    document.documentElement.toggleAttribute('data-past', isPast);
    return () => document.documentElement.removeAttribute('data-past');
  }, [isPast]);

  if (!past)
    return (
      <>
        <button type="button" className="bar-button" title={words.shareHint} onClick={() => void shareRun()}>
          {words.share}
        </button>
        <output className="timeline-said">{shared && words[shared.says](shared.about)}</output>
      </>
    );
  const { time } = clockText(epoch, past.time);
  return (
    <>
      <span className="timeline-said timeline-past">
        {past.branch === 'other' ? words.otherPast(time) : words.past(time)}
      </span>
      <button type="button" className="button primary" onClick={() => void engine().ask('fork', null)}>
        {words.fork}
      </button>
      <button type="button" className="button" onClick={() => void lookAt('present', null)}>
        {words.present}
      </button>
    </>
  );
}

/** One event with the chain of its causes. */
function Chosen(props: Selected & { history: readonly HistoryEntry[]; close: () => void }) {
  const { entry, branch, history, close } = props;
  const words = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const epoch = useSession((session) => session.view.clock.epoch);
  return (
    <aside className="timeline-chosen" aria-live="polite">
      <p>
        <time>{clockText(epoch, entry.time).time}</time> <b>{entry.machine}</b>{' '}
        <span className={`event-${toneOf(entry)}`}>{entryText(entry, language)}</span>
        <button type="button" className="quiet-button" onClick={() => void lookAt(branch, entry.time)}>
          {words.show}
        </button>
        <button type="button" className="quiet-button" onClick={close}>
          {words.close}
        </button>
      </p>
      <Causes entry={entry} history={history} />
    </aside>
  );
}
