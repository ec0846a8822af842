import { scaleLinear } from 'd3-scale';
import { useEffect, useState } from 'react';
import type { RetryView, RunView } from '../../../engine/retry/retry-view';
import { compareAccounts, type Stretch } from '../../../views/account/account-view';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { preciseDuration } from '../../shared/time-text';
import { askPlayback } from '../finale/ask';
import { Glyph } from '../topology/Glyph';
import { fencingGlyphOf } from '../topology/sbd/fencing';
import styles from './retry.module.css';
import { retryMessages } from './retry-messages';
import { costsText, countsUnequally, factsText, runHeadline, runTone } from './run-text';

const CHANGES_MAX = 4;
const SPAN_MIN_MS = 10_000;
const TICKS = 5;
/** A later label would run off the axis. */
const LAST_TICK_PERCENT = 86;

/** One fault under the settings of its time and under the present ones, on one axis. Each request runs it again. */
export default function Retry({ request, close }: { request: object; close: () => void }) {
  const t = useMessages(retryMessages);
  const [retry, setRetry] = useState<RetryView>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each request runs the fault again
  useEffect(() => {
    let isWanted = true;
    setRetry(undefined);
    askPlayback('retry').then((answer) => isWanted && setRetry(answer), showError);
    return () => {
      isWanted = false;
    };
  }, [request]);
  return (
    <section className={styles.retry} aria-label={t.title} aria-busy={!retry} aria-live="polite">
      <button type="button" className={`quiet-button ${styles.close}`} onClick={close}>
        {t.close}
      </button>
      {retry && 'fault' in retry && (
        <p>
          {t.replayed} <code>{retry.fault}</code>
        </p>
      )}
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
  const times = runs.flatMap(({ account: { from, outages, harms, fencings } }) => [
    ...[...(outages ?? []), ...harms].map((stretch) => (stretch.to ?? stretch.from) - from),
    ...fencings.map(({ time }) => time - from),
  ]);
  return 1.3 * Math.max(SPAN_MIN_MS, ...times);
}

function Comparison({ changes, ...runs }: Extract<RetryView, { kind: 'compared' }>) {
  const t = useMessages(retryMessages);
  const language = useSettings((settings) => settings.language);
  const scale = scaleLinear([0, spanOf([runs.before, runs.after])], [0, 100]).clamp(true);
  const gain = compareAccounts(runs.after.account, runs.before.account);
  return (
    <>
      <p>
        <strong>{t.verdict[gain === 0 ? 'same' : gain > 0 ? 'better' : 'worse']}</strong>{' '}
        <code>{changes.slice(0, CHANGES_MAX).join(', ')}</code>{' '}
        {changes.length > CHANGES_MAX && t.more(changes.length - CHANGES_MAX)}
      </p>
      <div className={styles.axis} aria-hidden="true">
        {scale
          .ticks(TICKS)
          .filter((time) => scale(time) < LAST_TICK_PERCENT)
          .map((time) => (
            <span key={time} style={{ left: `${scale(time)}%` }}>
              {time === 0 ? t.fault : preciseDuration(time, language, 0)}
            </span>
          ))}
      </div>
      {(['before', 'after'] as const).map((name) => (
        <div key={name} className={styles.run} data-run={name} data-tone={runTone(runs[name])}>
          <button
            type="button"
            className="button"
            title={t.watch}
            onClick={() => askPlayback('watchRun', name).catch(showError)}
          >
            ▶ {t.runs[name]}
          </button>
          <Track run={runs[name]} scale={scale} />
          <Facts run={runs[name]} />
        </div>
      ))}
      {countsUnequally(runs.before, runs.after) && <p className="soft">{t.unequalRuns}</p>}
    </>
  );
}

function FencedGlyph({ target }: { target: string }) {
  return <Glyph name={useSession(({ view }) => fencingGlyphOf(view, target))} />;
}

/** `scale` turns a time since the fault into a percentage of the width. */
function Track({ run: { account }, scale }: { run: RunView; scale: (time: Millis) => number }) {
  const place = ({ from, to }: Stretch) => ({
    left: `${scale(from - account.from)}%`,
    right: `${to === null ? 0 : 100 - scale(to - account.from)}%`,
  });
  return (
    <div className={styles.track} aria-hidden="true">
      {account.outages?.map((outage) => (
        <i key={outage.from} style={place(outage)} />
      ))}
      {account.harms.map((harm) => (
        <i key={`${harm.kind} ${harm.subject}`} className={styles.harm} style={place(harm)} />
      ))}
      {account.fencings.map(({ target, time, state }) => (
        <b key={target} data-state={state} style={{ left: `${scale(time - account.from)}%` }}>
          {state === 'done' ? <FencedGlyph target={target} /> : <Glyph name="cross" />}
        </b>
      ))}
    </div>
  );
}

function Facts({ run }: { run: RunView }) {
  const language = useSettings((settings) => settings.language);
  return (
    <>
      {run.costs && <p className={styles.costs}>{costsText(run.costs, run.account, language)}</p>}
      <p className={styles.facts}>
        <strong>
          <Glyph name={runTone(run) === 'good' ? 'check' : 'warning'} /> {runHeadline(run, language)}
        </strong>
        {' · '}
        {factsText(run, language)}
      </p>
    </>
  );
}
