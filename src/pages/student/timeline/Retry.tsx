import { scaleLinear } from 'd3-scale';
import { useEffect, useState } from 'react';
import type { RetryView, RunView } from '../../../engine/retry/retry-view';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { preciseDuration } from '../../shared/time-text';
import { askPlayback } from '../finale/ask';
import { Glyph } from '../topology/Glyph';
import styles from './retry.module.css';
import { retryMessages } from './retry-messages';

const CHANGES_MAX = 4;
const SPAN_MIN_MS = 10_000;
const TICKS = 5;

export interface RetryRequest {
  /** The id of the fault's history entry. */
  readonly fault: number;
  /** When the cluster had dealt with it. */
  readonly until: Millis;
}

/** One fault under the settings of its time and under the present ones, on one axis. Each request runs it again. */
export default function Retry({ request, close }: { request: RetryRequest; close: () => void }) {
  const t = useMessages(retryMessages);
  const [retry, setRetry] = useState<RetryView>();
  useEffect(() => {
    let isWanted = true;
    setRetry(undefined);
    askPlayback('retry', request.fault, request.until).then((answer) => isWanted && setRetry(answer), showError);
    return () => {
      isWanted = false;
    };
  }, [request]);
  return (
    <section className={styles.retry} aria-label={t.title} aria-busy={!retry} aria-live="polite">
      <button type="button" className={`quiet-button ${styles.close}`} onClick={close}>
        {t.close}
      </button>
      {retry?.kind === 'compared' ? (
        <Comparison {...retry} />
      ) : (
        <p>{!retry ? t.working : retry.kind === 'refused' ? t.refused(retry.reason) : t[retry.kind]}</p>
      )}
    </section>
  );
}

/** An outage that never ends runs off the axis. */
function spanOf(runs: readonly RunView[]): Millis {
  const times = runs.flatMap(({ outages, fencings, downtime }) => [
    ...outages.map(({ from, to }, at) => (downtime?.isDown && at === outages.length - 1 ? from : to)),
    ...fencings.map(({ at }) => at),
  ]);
  return 1.15 * Math.max(SPAN_MIN_MS, ...times);
}

function Comparison({ changes, ...runs }: Extract<RetryView, { kind: 'compared' }>) {
  const t = useMessages(retryMessages);
  const language = useSettings((settings) => settings.language);
  const scale = scaleLinear([0, spanOf([runs.before, runs.after])], [0, 100]).clamp(true);
  return (
    <>
      <p>
        {t.changed} <code>{changes.slice(0, CHANGES_MAX).join(', ')}</code>{' '}
        {changes.length > CHANGES_MAX && t.more(changes.length - CHANGES_MAX)}
      </p>
      <div className={styles.axis} aria-hidden="true">
        {scale.ticks(TICKS).map((time) => (
          <span key={time} style={{ left: `${scale(time)}%` }}>
            {time === 0 ? t.fault : preciseDuration(time, language, 0)}
          </span>
        ))}
      </div>
      {(['before', 'after'] as const).map((name) => (
        <div key={name} className={styles.run} data-run={name}>
          <button
            type="button"
            className="button"
            title={t.watch}
            onClick={() => askPlayback('watchRun', name).catch(showError)}
          >
            ▶ {t.runs[name]}
          </button>
          <div className={styles.track} aria-hidden="true">
            {runs[name].outages.map(({ from, to }) => (
              <i key={from} style={{ left: `${scale(from)}%`, right: `${100 - scale(to)}%` }} />
            ))}
            {runs[name].fencings.map(({ machine, at, ok }) => (
              <b key={`${machine} ${ok}`} style={{ left: `${scale(at)}%` }}>
                <Glyph name={ok ? 'bolt' : 'cross'} />
                {machine}
              </b>
            ))}
          </div>
          <Facts run={runs[name]} />
        </div>
      ))}
    </>
  );
}

function Facts({ run: { fencings, downtime, lostWrites, doubled } }: { run: RunView }) {
  const t = useMessages(retryMessages);
  const language = useSettings((settings) => settings.language);
  const time = (ms: Millis) => preciseDuration(ms, language);
  const facts = [
    ...fencings.map(({ machine, at, ok }) => (ok ? t.fenced(machine, time(at)) : t.notFenced(machine))),
    fencings.length === 0 && t.nobodyFenced,
    downtime && (downtime.ms === 0 ? t.noOutage : t[downtime.isDown ? 'stillDown' : 'waited'](time(downtime.ms))),
    doubled.length > 0 && t.doubled(doubled.join(', ')),
    lostWrites !== null && t.lost(lostWrites),
  ];
  return <p>{facts.filter(Boolean).join(' · ')}</p>;
}
