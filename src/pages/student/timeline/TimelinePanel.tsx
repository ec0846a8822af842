import { lazy, Suspense, useEffect, useMemo, useRef, useState } from 'react';
import type { BranchName } from '../../../engine/view';
import { isFinishedExam } from '../../../lab/grading/display';
import type { HistoryEntry } from '../../../world/history';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { ListToggle } from '../../shared/ui/ListToggle';
import { useSize } from '../../shared/ui/use-size';
import { isCurrent, rangeOf } from './account-range';
import type { Range } from './axis';
import { Causes } from './Causes';
import { entryText, toneOf } from './entry-text';
import { timelineMessages } from './messages';
import { seekTo } from './seek';
import { shareRun, useShareStatus } from './share';
import { useBranches } from './use-branches';
import type { Zoom } from './use-zoom';
import './timeline.css';

const BranchComparison = lazy(async () => ({ default: (await import('./BranchComparison')).BranchComparison }));
const EventList = lazy(async () => ({ default: (await import('./EventList')).EventList }));
const Lanes = lazy(async () => ({ default: (await import('./Lanes')).Lanes }));
const Retry = lazy(() => import('./Retry'));
const Snippets = lazy(() => import('../embedding/Snippets'));
const Legend = lazy(() => import('./Legend'));

/** A lower panel shows either the lanes or the list. */
const HEIGHT_FOR_BOTH = 380;

interface Selected {
  readonly entry: HistoryEntry;
  readonly branch: BranchName;
}

/** The history as lanes or as a list, with controls to go back in time and branch from there. */
export function TimelinePanel() {
  const core = useMessages();
  const t = useMessages(timelineMessages);
  const branches = useBranches();
  const revision = useSession((session) => session.view.timelineRevision);
  const [asList, setAsList] = useState(false);
  const [comparing, setComparing] = useState(false);
  const [hasLegend, setHasLegend] = useState(false);
  const [box, { height }] = useSize<HTMLDivElement>();
  const [panel, { height: panelHeight }] = useSize<HTMLElement>();
  const hasRoomForBoth = panelHeight >= HEIGHT_FOR_BOTH;
  const present = branches?.present;
  const began = branches?.began ?? 0;
  const end = present?.end ?? 0;
  const accounts = useSession(({ view }) => view.accounts.present).filter(({ to }) => (to ?? end) >= began);
  /** The user's choice of range, null for all. It holds until the next incident begins. */
  const [chosen, choose] = useState<{ range: Range | null; during: number | undefined } | null>(null);
  const latest = accounts.at(-1);
  const usual = useMemo(() => (latest && isCurrent(latest, end) ? rangeOf(latest, end) : null), [latest, end]);
  const range = chosen !== null && chosen.during === latest?.from ? chosen.range : usual;
  const setRange = (next: Range | null) => choose({ range: next, during: latest?.from });
  const account = range ? accounts.findLast(({ from, to }) => from < range.to && (to ?? end) > range.from) : undefined;
  const [selected, setSelected] = useState<Selected | null>(null);
  const [selection, setSelection] = useState<Range | null>(null);
  const zoom = useRef<Zoom>(null);
  const isPractice = useSession(({ view }) => view.isOutsideLabs);
  /** A new object for each press of the button. The comparison stays until the next fault. */
  const [retry, setRetry] = useState<{ readonly during: number } | null>(null);
  const isRetrying = retry !== null && !accounts.some(({ fault, from }) => fault && from > retry.during);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another revision has other events
  useEffect(() => {
    choose(null);
    setSelected(null);
    setSelection(null);
    setRetry(null);
  }, [revision]);

  const brush = (brushed: Range | null) => {
    setSelection(brushed);
    if (brushed && !hasRoomForBoth) setAsList(true);
  };
  const clearSelection = () => {
    setSelection(null);
    setAsList(false);
  };
  return (
    <section ref={panel} className="timeline-panel" aria-label={core.landmarks.timeline}>
      <header className="timeline-head">
        <TimeControls />
        {selection && <SelectionButton selection={selection} clear={clearSelection} />}
        {!asList && isPractice && latest && (
          <button
            type="button"
            className="bar-button"
            title={t.retryHint}
            onClick={() => setRetry({ during: latest.from })}
          >
            {t.retry}
          </button>
        )}
        {!asList && branches?.other && (
          <button
            type="button"
            className="bar-button"
            aria-pressed={comparing}
            onClick={() => setComparing(!comparing)}
          >
            {t.compare}
          </button>
        )}
        {!asList && !isRetrying && (
          <span className="timeline-zoom">
            {latest && (
              <button
                type="button"
                className="bar-button"
                onClick={() => (range ? setRange(null) : usual ? choose(null) : setRange(rangeOf(latest, end)))}
              >
                {range ? t.showAll : t.showIncident}
              </button>
            )}
            <button
              type="button"
              className="bar-button"
              title={`${t.zoomOut} (−)`}
              aria-label={t.zoomOut}
              onClick={() => zoom.current?.by(0.5)}
            >
              −
            </button>
            <button
              type="button"
              className="bar-button"
              title={`${t.zoomIn} (+)`}
              aria-label={t.zoomIn}
              onClick={() => zoom.current?.by(2)}
            >
              +
            </button>
            <button
              type="button"
              className="bar-button"
              aria-pressed={hasLegend}
              onClick={() => setHasLegend(!hasLegend)}
            >
              {t.legend}
            </button>
          </span>
        )}
        <ListToggle label={t.asList} asList={asList} onChange={setAsList} />
      </header>
      <div className="lanes-box" ref={box} hidden={asList}>
        <Suspense>
          {isRetrying && <Retry request={retry} close={() => setRetry(null)} />}
          {hasLegend && <Legend />}
          {comparing && branches?.other && <BranchComparison />}
        </Suspense>
        <Suspense>
          {branches && !asList && !isRetrying && (
            <Lanes
              branches={branches}
              range={range}
              account={account}
              room={height}
              setRange={setRange}
              selected={selected?.entry ?? null}
              select={(entry, branch) => setSelected({ entry, branch })}
              selection={selection}
              setSelection={setSelection}
              brush={brush}
              zoom={zoom}
            />
          )}
        </Suspense>
      </div>
      <Suspense>
        {(asList || (selection && hasRoomForBoth)) && (
          <EventList history={present?.history ?? []} selection={selection} began={began} />
        )}
      </Suspense>
      {!asList && selected && branches && (
        <EventDetails
          {...selected}
          history={(selected.branch === 'other' && branches.other?.history) || branches.present.history}
          close={() => setSelected(null)}
        />
      )}
    </section>
  );
}

function SelectionButton({ selection, clear }: { selection: Range; clear: () => void }) {
  const t = useMessages(timelineMessages);
  const epoch = useSession((session) => session.view.clock.epoch);
  const [from, to] = [clockText(epoch, selection.from).time, clockText(epoch, selection.to).time];
  return (
    <button type="button" className="bar-button" aria-label={t.clearSelection(from, to)} onClick={clear}>
      {from}–{to} ×
    </button>
  );
}

/** In the present, offers to share the run. In the past, offers to branch from there or return. */
function TimeControls() {
  const t = useMessages(timelineMessages);
  const past = useSession((session) => session.view.past);
  const isFinal = useSession(({ view }) => isFinishedExam(view.lab));
  const epoch = useSession((session) => session.view.clock.epoch);
  const isCopyShown = useSession(({ view }) => view.playback !== null);
  const shared = useShareStatus();

  if (isCopyShown) return <span className="timeline-status">{t.notCopy}</span>;
  if (!past)
    return (
      <>
        <button
          type="button"
          className="bar-button"
          title={t.shareHint}
          onClick={() => void shareRun().catch(showError)}
        >
          {t.share}
        </button>
        <Suspense>{shared && (shared.run || shared.message === 'tooLong') && <Snippets run={shared.run} />}</Suspense>
        <output className="timeline-status">{shared && t[shared.message](shared.detail)}</output>
      </>
    );
  const { time } = clockText(epoch, past.time);
  return (
    <>
      <span className="timeline-status timeline-past">
        {past.branch === 'other' ? t.otherPast(time) : t.past(time)}
      </span>
      {!isFinal && (
        <button type="button" className="button primary" onClick={() => void engine().ask('fork', null)}>
          {t.fork}
        </button>
      )}
      <button type="button" className="button" onClick={() => void seekTo('present', null)}>
        {t.present}
      </button>
    </>
  );
}

/** The selected event with its chain of causes. */
function EventDetails(props: Selected & { history: readonly HistoryEntry[]; close: () => void }) {
  const { entry, branch, history, close } = props;
  const t = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const epoch = useSession((session) => session.view.clock.epoch);
  return (
    <aside className="timeline-event" aria-live="polite">
      <p>
        <time>{clockText(epoch, entry.time).time}</time> <b>{entry.machine}</b>{' '}
        <span className={`event-${toneOf(entry)}`}>{entryText(entry, language)}</span>
        <button type="button" className="quiet-button" onClick={() => void seekTo(branch, entry.time)}>
          {t.show}
        </button>
        <button type="button" className="quiet-button" onClick={close}>
          {t.close}
        </button>
      </p>
      <Causes entry={entry} history={history} />
    </aside>
  );
}
