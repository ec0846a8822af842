import { memo, useEffect, useMemo, useRef, useState } from 'react';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import type { Range } from './axis';
import { Causes } from './Causes';
import { entryText, isNotable, toneOf } from './entry-text';
import { type TimelineMessages, timelineMessages } from './messages';

/** Only this many of the newest entries are rendered. */
const SHOWN_MAX = 300;

const Row = memo(function Row(props: {
  entry: HistoryEntry;
  epoch: number;
  isSetup: boolean;
  t: TimelineMessages;
  open: boolean;
  toggle: (id: number) => void;
  history: readonly HistoryEntry[];
}) {
  const { entry, epoch, t } = props;
  const language = useSettings((settings) => settings.language);
  return (
    <li className="event" data-kind={entry.kind}>
      <time>{clockText(epoch, entry.time).time}</time>
      <span className="event-machine">{entry.machine ?? t.cluster}</span>
      <span className={`event-text event-${props.isSetup ? 'setup' : toneOf(entry)}`}>
        {entryText(entry, language)}
      </span>
      {entry.cause !== null && (
        <button
          type="button"
          className="quiet-button"
          aria-expanded={props.open}
          onClick={() => props.toggle(entry.id)}
        >
          {t.why}
        </button>
      )}
      {props.open && <Causes entry={entry} history={props.history} />}
    </li>
  );
});

const NOTHING: readonly HistoryEntry[] = [];

interface EventListProps {
  readonly history: readonly HistoryEntry[];
  /** Only this range is listed. */
  readonly selection: Range | null;
  /** Earlier events are those of the set-up. */
  readonly began: Millis;
}

/** The history as a list, newest last. Each entry can expand to show its causes. */
export function EventList({ history, selection, began }: EventListProps) {
  const t = useMessages(timelineMessages);
  const { landmarks } = useMessages();
  const epoch = useSession((session) => session.view.clock.epoch);
  const [open, setOpen] = useState<number | null>(null);
  const list = useRef<HTMLOListElement>(null);
  const following = useRef(true);
  const [everything, setEverything] = useState(false);
  const listed = useMemo(() => {
    const isSelected = ({ time }: HistoryEntry) => !selection || (time >= selection.from && time <= selection.to);
    return history.filter((entry) => isSelected(entry) && (everything || isNotable(entry)));
  }, [history, everything, selection]);
  const shown = listed.slice(-SHOWN_MAX);

  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls when entries arrive
  useEffect(() => {
    const element = list.current;
    if (element && following.current) element.scrollTop = element.scrollHeight;
  }, [history, selection]);

  return (
    <>
      <label className="timeline-all">
        <input type="checkbox" checked={everything} onChange={(event) => setEverything(event.target.checked)} />
        {t.everything}
        {listed.length > SHOWN_MAX && ` (${t.newest(SHOWN_MAX, listed.length)})`}
      </label>
      {shown.length === 0 ? (
        <p className="empty">{selection ? t.noneSelected : t.empty}</p>
      ) : (
        <ol
          className="events"
          ref={list}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
          tabIndex={0}
          aria-label={landmarks.timeline}
          onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
            following.current = scrollHeight - scrollTop - clientHeight < 24;
          }}
        >
          {shown.map((entry) => (
            <Row
              key={entry.id}
              entry={entry}
              epoch={epoch}
              isSetup={entry.time < began}
              t={t}
              open={open === entry.id}
              toggle={(id) => setOpen((old) => (old === id ? null : id))}
              history={open === entry.id ? history : NOTHING}
            />
          ))}
        </ol>
      )}
    </>
  );
}
